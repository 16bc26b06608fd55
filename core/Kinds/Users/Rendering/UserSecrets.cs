using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Core.Rendering;
using k8s.Models;

namespace GitOpsKafka.Core.Kinds.Users.Rendering;

/// <summary>
/// Renders the Secret of a user, which has the credential and a client properties file for each listener that accepts
/// it. Pure.
/// </summary>
public static class UserSecrets
{
    public const string PasswordFile = "password";

    /// <summary>The file with the certificate and its intermediates.</summary>
    public const string CertificateFile = "user.crt";

    public const string KeyFile = "user.key";

    public const string UsernameFile = "username";

    public const string TrustFile = "ca.crt";

    public static ObjectKey KeyOf(KafkaUser user) => KeyOf(user, user.Spec.Secret.Name ?? user.Metadata.Name);

    public static ObjectKey KeyOf(KafkaUser user, string name) =>
        new(ResourceType.Secrets, user.Metadata.Namespace, name);

    /// <summary>
    /// Returns whether a KafkaUser with this name owns the Secret, even if that KafkaUser has since been deleted and
    /// recreated.
    /// </summary>
    public static bool IsOwnedBy(KafkaUser user, KubeObject secret) =>
        OwnersOf(secret).Any(owner => owner.Name == user.Metadata.Name)
        || RetainedSecrets.FormerOwnerOf(secret) == user.Metadata.Name;

    /// <summary>Returns whether a user neither stores its credential in a Secret nor reads its password there.</summary>
    public static bool IsUnused(KafkaUser user, string name) =>
        user.Spec.Authentication is not { } authentication
        || (name != KeyOf(user).Name && name != authentication.Password?.SecretKeyRef.Name);

    /// <summary>Returns the KafkaUsers that own a Secret. There are two while one takes over from the other.</summary>
    public static IEnumerable<V1OwnerReference> OwnersOf(KubeObject? secret) =>
        (
            secret?.At("metadata", "ownerReferences")?.Deserialize<List<V1OwnerReference>>(ResourceJson.Options) ?? []
        ).Where(owner =>
            owner.Kind == KafkaUser.KindName && OwnerReference.GroupOf(owner.ApiVersion) == ResourceKinds.Group
        );

    /// <param name="uid">The UID of the live KafkaUser, with which the Secret is garbage collected.</param>
    /// <param name="rotation">
    /// The rotation request that produced the credential (<see cref="MetadataKeys.Rotate"/>), or null if there was
    /// none.
    /// </param>
    /// <param name="version">
    /// The resource version of the live Secret, so that the write fails after a concurrent update. Null if the Secret
    /// does not exist.
    /// </param>
    /// <param name="otherOwners">
    /// The other KafkaUsers that own the Secret. They are kept, so that the Secret outlives the deletion of either.
    /// </param>
    public static KubeObject Render(
        KafkaUser user,
        string uid,
        UserCredential credential,
        ClientAccess access,
        string? rotation,
        string? version,
        IReadOnlyList<V1OwnerReference>? otherOwners = null
    )
    {
        var annotations = new Dictionary<string, string>(user.Spec.Secret.Annotations, StringComparer.Ordinal);
        if (rotation is not null)
            annotations[MetadataKeys.Rotate] = rotation;
        annotations.Remove(MetadataKeys.RetainedFor);
        annotations.Remove(MetadataKeys.PasswordRevision);
        var revision = credential is UserCredential.WithPassword password
            ? PasswordRevisions.OrDeclared(password.Revision, user.Spec.Authentication)
            : 0;
        if (revision > 0)
            annotations[MetadataKeys.PasswordRevision] = revision.ToString(CultureInfo.InvariantCulture);
        return Rendered.Object(
            ResourceType.Secrets,
            new V1Secret
            {
                Metadata = new V1ObjectMeta
                {
                    Name = KeyOf(user).Name,
                    NamespaceProperty = user.Metadata.Namespace,
                    ResourceVersion = version,
                    Labels = new Dictionary<string, string>(user.Spec.Secret.Labels, StringComparer.Ordinal)
                    {
                        ["app.kubernetes.io/managed-by"] = MetadataKeys.FieldManager,
                    },
                    Annotations = annotations.Count == 0 ? null : annotations,
                    OwnerReferences =
                    [
                        .. otherOwners ?? [],
                        Rendered.Owner(
                            KafkaUser.KindName,
                            user.Metadata.Name,
                            uid,
                            isController: otherOwners?.Any(owner => owner.Controller == true) != true
                        ),
                    ],
                },
                Type = "Opaque",
                Data = Files(user, credential, access)
                    .ToDictionary(file => file.Name, file => Encoding.UTF8.GetBytes(file.Text), StringComparer.Ordinal),
            }
        );
    }

    private static IEnumerable<(string Name, string Text)> Files(
        KafkaUser user,
        UserCredential credential,
        ClientAccess access
    )
    {
        if (credential is UserCredential.WithPassword { Password: var password })
        {
            yield return (UsernameFile, user.UserName);
            yield return (PasswordFile, password.Reveal());
        }

        if (credential is UserCredential.WithCertificate { Issued: var issued })
        {
            yield return (CertificateFile, issued.ChainPem);
            yield return (KeyFile, issued.Key.Reveal());
        }

        var listeners = access.Listeners.Where(listener => listener.Type == user.Spec.Authentication?.Type).ToList();
        var trust = string.Concat(
            listeners.Select(listener => listener.Trust).Prepend(access.Trust).Distinct(StringComparer.Ordinal)
        );
        if (trust.Length > 0)
            yield return (TrustFile, trust);
        foreach (var listener in listeners)
            yield return (
                $"{listener.Name}.properties",
                ClientProperties.Render(listener, user.UserName, credential, access.Trust)
            );
    }
}
