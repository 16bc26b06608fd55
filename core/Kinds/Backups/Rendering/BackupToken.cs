using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Rendering;
using k8s.Models;

namespace GitOpsKafka.Core.Kinds.Backups.Rendering;

/// <summary>
/// The Secret with the bearer token of a pod's HTTP API. It is not part of a plan, because plans are published. Pure.
/// </summary>
public static class BackupToken
{
    internal const string DataKey = "token";

    public static ObjectKey KeyOf(ResourceKey resource) =>
        new(ResourceType.Secrets, resource.Namespace, $"{BackupIdentity.NameOf(resource)}-token");

    /// <returns>Null if the Secret does not exist or has no token.</returns>
    public static Password? Read(KubeObject? secret) =>
        SecretText.Read(secret, DataKey)?.Trim() is { Length: > 0 } token ? new Password(token) : null;

    /// <summary>Returns whether a Secret was generated for this resource, or for an earlier one of its name.</summary>
    public static bool BelongsTo(KubeObject secret, ResourceKey resource) =>
        secret.Label(MetadataKeys.Cluster) == BackupIdentity.LabelOf(resource);

    /// <param name="resource">The live KafkaBackup or KafkaRestore, which owns the Secret.</param>
    public static KubeObject Render(Resource resource, Password token)
    {
        var identity = BackupIdentity.Of(resource, resource.Metadata.Uid ?? "");
        return Rendered.Object(
            ResourceType.Secrets,
            new V1Secret
            {
                Metadata = identity.Metadata(KeyOf(identity.Key).Name),
                Data = new Dictionary<string, byte[]>(StringComparer.Ordinal)
                {
                    [DataKey] = Encoding.UTF8.GetBytes(token.Reveal()),
                },
            }
        );
    }
}
