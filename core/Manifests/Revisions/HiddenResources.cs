using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Core.Manifests.Revisions;

/// <summary>Finds the resources that a skipped document may describe, so that they are not pruned. Pure.</summary>
internal static class HiddenResources
{
    /// <summary>SOPS replaces each value with a text that has this prefix, and leaves the keys readable.</summary>
    private const string EncryptedPrefix = "ENC[";

    public static List<IgnoredManifest> Find(string file, ManifestNode document)
    {
        var any = new IgnoredManifest(file, null, null, null);
        return document switch
        {
            // Ansible Vault and ASCII armor turn a file into one string.
            ManifestNode.Scalar => [any with { Cause = SkipCause.Unreadable }],
            // The binary mode of SOPS encrypts the keys too.
            ManifestNode.Map { Entries.Length: 2 } map when IsEncrypted(map.TextOf("data")) =>
            [
                any with
                {
                    Cause = SkipCause.Encrypted,
                },
            ],
            _ => [.. Search(document, any).Distinct()],
        };
    }

    private static IEnumerable<IgnoredManifest> Search(ManifestNode node, IgnoredManifest any) =>
        node switch
        {
            ManifestNode.Map map => Describe(map, any)
                .Concat(map.Entries.SelectMany(entry => Search(entry.Value, any))),
            ManifestNode.Sequence list => list.Items.SelectMany(item => Search(item, any)),
            ManifestNode.Scalar { Text: var text }
                when text.Contains(ResourceKinds.ApiVersion, StringComparison.Ordinal)
                    && text.Contains("metadata", StringComparison.Ordinal) => [any with { Cause = SkipCause.Embedded }],
            _ => [],
        };

    private static IEnumerable<IgnoredManifest> Describe(ManifestNode.Map map, IgnoredManifest any)
    {
        if (map.Find("metadata")?.Value is not ManifestNode.Map metadata)
            return [];
        var apiVersion = map.TextOf("apiVersion");
        var manifest = any with
        {
            Namespace = PlainName(metadata.TextOf("namespace")),
            Name = PlainName(metadata.TextOf("name")),
        };
        if (IsEncrypted(apiVersion))
            manifest = manifest with { Cause = SkipCause.Encrypted };
        else if (apiVersion == ResourceKinds.ApiVersion)
            manifest = manifest with { Cause = SkipCause.Embedded };
        else if (manifest.Name is not null)
            manifest = manifest with { Cause = SkipCause.OtherApiGroup };
        else
            return [];
        return KindsOf(map).Select(kind => manifest with { Kind = kind.Name });
    }

    /// <summary>
    /// Returns the kind of that name, or else the kinds whose spec can have these fields. A Secret has no spec.
    /// </summary>
    private static IEnumerable<ResourceKind> KindsOf(ManifestNode.Map map)
    {
        var name = map.TextOf("kind") ?? "";
        if (ResourceKinds.Find(name) is { } named)
            return [named];
        if (map.Find("spec")?.Value is not ManifestNode.Map { Entries.IsEmpty: false } spec)
            return [];
        // Building the schemas of all kinds would slow down the CLI for every Deployment or Service.
        if (!IsEncrypted(name) && spec.Find("clusterRef") is null)
            return [];
        return ResourceKinds.All.Where(kind =>
            KindSchema.Of(kind).Spec is SchemaNode.Object schema
            && spec.Entries.All(entry => schema.Find(entry.Key) is not null)
        );
    }

    public static bool IsEncrypted(string? value) =>
        value?.StartsWith(EncryptedPrefix, StringComparison.Ordinal) == true;

    /// <returns>Null for an encrypted value or a placeholder.</returns>
    private static string? PlainName(string? value) =>
        value is { Length: > 0 } && value.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '.')
            ? value
            : null;
}
