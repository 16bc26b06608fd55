using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Core.Kinds.Users.Rendering;

namespace GitOpsKafka.Core.Kinds.Users.Rotations;

/// <summary>Stores a <see cref="RotationState"/> in the Secret of a user, and reads it back. Pure.</summary>
public static class RotationSecrets
{
    private const string StagedPasswordFile = "next-password";

    private const string TimeFormat = "yyyy-MM-dd'T'HH:mm:ss'Z'";

    /// <summary>Adding a grace period to a later time could overflow.</summary>
    private const int MaxYear = 9000;

    /// <param name="user">A user that has <c>spec.authentication</c>.</param>
    /// <returns>Null if the Secret does not exist or has no credential of the user's authentication type.</returns>
    public static RotationState? Read(KafkaUser user, KubeObject? secret)
    {
        if (secret is null || UserCredential.Read(secret, user.Spec.Authentication!.Type) is not { } credential)
            return null;
        var name = SecretText.Read(secret, UserSecrets.UsernameFile);
        var current = RotationNames.IsNameOf(user.UserName, name) ? name! : user.UserName;
        var previous = ReadPrevious(user, secret);
        return new RotationState(current, credential, secret.Annotation(MetadataKeys.Rotate))
        {
            Previous = previous?.UserName == current ? null : previous,
            StagedPassword = SecretText.Read(secret, StagedPasswordFile) is { Length: > 0 } staged
                ? new Password(staged)
                : null,
        };
    }

    /// <summary>
    /// Returns whether the Secret is left over from graceful rotation, and has a certificate that does not authenticate
    /// as the user's own name.
    /// </summary>
    public static bool HasCertificateOfAnotherName(KafkaUser user, KubeObject? secret) =>
        SecretText.Read(secret, UserSecrets.CertificateFile) is not null
        && SecretText.Read(secret, UserSecrets.UsernameFile) is { } name
        && name != user.UserName;

    /// <inheritdoc cref="UserSecrets.Render"/>
    public static KubeObject Render(
        KafkaUser user,
        string uid,
        RotationState state,
        ClientAccess access,
        string? version
    )
    {
        var annotations = new Dictionary<string, string>(user.Spec.Secret.Annotations, StringComparer.Ordinal);
        annotations.Remove(MetadataKeys.PreviousUserName);
        annotations.Remove(MetadataKeys.RotatedAt);
        if (state.Previous is { } previous)
        {
            annotations[MetadataKeys.PreviousUserName] = previous.UserName;
            annotations[MetadataKeys.RotatedAt] = previous.ReplacedAt.UtcDateTime.ToString(
                TimeFormat,
                CultureInfo.InvariantCulture
            );
        }

        var annotated = user with
        {
            Spec = user.Spec with { Secret = user.Spec.Secret with { Annotations = annotations } },
        };
        var active = RotationNames.Rename(annotated, state.UserName);
        var secret = UserSecrets.Render(active, uid, state.Credential, access, state.Request, version).ToNode();
        // The Secret of a certificate otherwise has no user name.
        secret["data"]![UserSecrets.UsernameFile] = Encode(state.UserName);
        if (state.StagedPassword is { } staged)
            secret["data"]![StagedPasswordFile] = Encode(staged.Reveal());
        return KubeObject.Of(ResourceType.Secrets, secret);
    }

    /// <summary>Returns null if the annotations are invalid, so that the previous credential is revoked.</summary>
    private static ReplacedCredential? ReadPrevious(KafkaUser user, KubeObject secret)
    {
        var name = secret.Annotation(MetadataKeys.PreviousUserName);
        var replacedAt = TimeText.TryParseExact(secret.Annotation(MetadataKeys.RotatedAt), TimeFormat);
        return replacedAt is { Year: <= MaxYear } && RotationNames.IsNameOf(user.UserName, name)
            ? new ReplacedCredential(name!, replacedAt.Value)
            : null;
    }

    private static string Encode(string text) => Convert.ToBase64String(Encoding.UTF8.GetBytes(text));
}
