using GitOpsKafka.Cli.Import.Writing;
using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Kinds.Schemas;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Cli.Import;

/// <summary>A topic, user, subject or connector, whatever its resource and its file are called. Immutable.</summary>
/// <param name="Server">The resource of the cluster, registry or Connect cluster.</param>
/// <param name="Name">The name on the server.</param>
internal sealed record DeclaredObject(string Kind, ResourceKey? Server, string Name)
{
    /// <summary>Returns what a manifest declares, or null for another kind. The manifest need not be valid.</summary>
    public static DeclaredObject? Of(ImportedManifest manifest)
    {
        if (NameFieldOf(manifest.Kind) is not { } field)
            return null;
        var name = manifest.Spec["principal"] is { } principal
            ? KafkaPrincipal.NameOf(principal.ToString())
            : manifest.Spec[field]?.ToString() ?? manifest.Name;
        var server = ResourceKinds.Get(manifest.Kind).ParentOf(manifest.Namespace, ManifestTidier.Tidy(manifest));
        return new DeclaredObject(manifest.Kind, server, name);
    }

    /// <summary>Returns a manifest of this object with another resource name. It still declares this object.</summary>
    public ImportedManifest Rename(ImportedManifest manifest, string resourceName)
    {
        if (manifest.Name == resourceName)
            return manifest;
        var spec = manifest.Spec.DeepClone().AsObject();
        if (spec["principal"] is null)
            spec[NameFieldOf(Kind)!] = JsonValue.Create(Name);
        return manifest with { Name = resourceName, Spec = spec };
    }

    private static string? NameFieldOf(string kind) =>
        kind switch
        {
            KafkaTopic.KindName => "topicName",
            KafkaUser.KindName => "userName",
            Schema.KindName => "subject",
            KafkaConnector.KindName => "connectorName",
            _ => null,
        };
}
