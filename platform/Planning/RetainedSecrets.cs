using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Planning;

/// <summary>The Secret of a deleted resource that stays with the volumes of its cluster. Pure.</summary>
public static class RetainedSecrets
{
    /// <summary>Returns the name of the resource that may use the Secret again, or null if it is not retained.</summary>
    public static string? FormerOwnerOf(KubeObject secret) =>
        OwnerReference.AllOf(secret).Any() ? null : secret.Annotation(MetadataKeys.RetainedFor);

    /// <summary>Returns the apply that replaces the owner with an annotation, which the next ordinary apply removes.</summary>
    public static KubeObject Retain(KubeObject secret, string owner)
    {
        var json = AdoptedSecrets.Disown(secret).ToNode();
        json["metadata"]!["annotations"]![MetadataKeys.RetainedFor] = owner;
        return KubeObject.Of(secret.Key.Type, json);
    }
}
