using System.Net;
using GitOpsKafka.Clients.AuditCheckpoints;

namespace GitOpsKafka.Queries.Audit;

/// <summary>An audit checkpoint that is not verified yet, or the reason why there is none. Immutable.</summary>
/// <param name="Absence">Why there is no checkpoint; null if there is one.</param>
public sealed record CheckpointEvidence(SignedCheckpoint? Signed, string? Absence)
{
    /// <summary>The keys that may have signed the checkpoint. Null accepts the key that is stored with it.</summary>
    public IReadOnlyCollection<AuditPublicKey>? PinnedKeys { get; init; }

    /// <summary>Whether the log is an export, which was taken soon after the checkpoint was saved.</summary>
    public bool IsForExport { get; init; }

    /// <summary>
    /// Reads the checkpoint of an installation. Read it before the log, because a later checkpoint has later events.
    /// </summary>
    /// <exception cref="KubernetesApiException">The request failed for another reason than a permission.</exception>
    public static async Task<CheckpointEvidence> ReadAsync(
        IKubernetesApi kubernetes,
        string installNamespace,
        CancellationToken cancellationToken
    )
    {
        var key = SignedCheckpoint.KeyIn(installNamespace);
        try
        {
            return await kubernetes.GetAsync(key, cancellationToken) is { } configMap
                ? new CheckpointEvidence(SignedCheckpoint.Read(configMap), null)
                : new CheckpointEvidence(null, $"{key} does not exist");
        }
        catch (KubernetesApiException failure) when (failure.Status == HttpStatusCode.Forbidden)
        {
            return new CheckpointEvidence(null, $"you lack the RBAC permission to get {key}");
        }
    }
}
