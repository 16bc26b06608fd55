using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Core.Kinds.Users.Rotations;

namespace GitOpsKafka.Worker.Users.Rotations;

/// <summary>
/// Writes the Secret of one user with graceful rotation. Each write fails if the Secret has changed since the previous
/// read or write. Not thread-safe.
/// </summary>
/// <param name="live">The live Secret; null if it does not exist.</param>
internal sealed class RotationSecretWriter(
    IKubernetesApi kubernetes,
    KafkaUser user,
    string uid,
    ClientAccess access,
    KubeObject? live
)
{
    private KubeObject? _live = live;

    public async Task SaveAsync(RotationState state, CancellationToken cancellationToken)
    {
        var version = _live?.ResourceVersion ?? Preconditions.CreateOnlyVersion;
        var secret = RotationSecrets.Render(user, uid, state, access, version);
        if (!ObjectDiff.Between(secret, _live, MetadataKeys.FieldManager).IsEmpty)
            _live = await kubernetes.ApplyAsync(secret, ObjectWriter.Options, cancellationToken);
    }

    /// <summary>Returns what the status reports about a saved state.</summary>
    public CredentialInfo Describe(RotationState state, DateTimeOffset now) =>
        CredentialInfo.Of(user, state.Credential, access, state.Request) with
        {
            Names = state.ToStatus(user, now),
        };
}
