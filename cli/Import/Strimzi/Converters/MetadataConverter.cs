using GitOpsKafka.Cli.Import.Strimzi.Input;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters;

/// <summary>Converts the fields that all resources have: the type, the name, labels and annotations.</summary>
internal static class MetadataConverter
{
    /// <summary>The metadata that Kubernetes and controllers maintain.</summary>
    private static readonly string[] ServerFields =
    [
        "uid",
        "resourceVersion",
        "generation",
        "creationTimestamp",
        "managedFields",
        "selfLink",
    ];

    /// <summary>The prefixes of the keys with which Argo CD, Flux and Helm recognize their objects.</summary>
    private static readonly string[] OwnershipPrefixes =
    [
        "app.kubernetes.io/instance",
        "app.kubernetes.io/managed-by",
        "argocd.argoproj.io/instance",
        "argocd.argoproj.io/tracking-id",
        "kustomize.toolkit.fluxcd.io/name",
        "helm.toolkit.fluxcd.io/name",
        "meta.helm.sh/",
    ];

    /// <summary>The prefixes of the keys that configure how those tools apply an object.</summary>
    private static readonly string[] ToolPrefixes =
    [
        "argocd.argoproj.io/",
        "kustomize.toolkit.fluxcd.io/",
        "helm.toolkit.fluxcd.io/",
        "helm.sh/",
    ];

    /// <summary>Converts the entries of <c>metadata.labels</c> or <c>metadata.annotations</c>.</summary>
    /// <param name="spec">The spec of the manifest that gets the entries.</param>
    public static Dictionary<string, string> ConvertEntries(InputField entries, JsonObject spec)
    {
        var converted = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var entry in entries.Entries().Where(entry => !entry.IsIgnored))
        {
            if (ReasonToDrop(entry) is { } reason)
            {
                entry.Drop(reason);
                continue;
            }

            converted[entry.Name] = entry.Text!;
            entry.CarryTo(spec);
        }

        return converted;
    }

    /// <summary>Records that the output represents the resource, and excludes the fields that servers set.</summary>
    public static void CarryIdentity(StrimziResource source, JsonNode output)
    {
        source.Root["apiVersion"].CarryTo(output);
        source.Root["kind"].CarryTo(output);
        if (source.Metadata["name"] is { DropReason: null } keptName)
            keptName.CarryTo(output);
        source.Metadata["namespace"].CarryTo(output);
        source.Status.Ignore();
        source.Metadata["annotations"]["kubectl.kubernetes.io/last-applied-configuration"].Ignore();
        foreach (var name in ServerFields)
            source.Metadata[name].Ignore();
        foreach (var finalizer in source.Metadata["finalizers"].Items())
        {
            if (finalizer.Text?.StartsWith("strimzi.io/", StringComparison.Ordinal) == true)
                finalizer.Ignore();
            else
                finalizer.Drop("the finalizer is not copied; if it prevented a deletion, set spec.deletionProtection");
        }
    }

    private static string? ReasonToDrop(InputField entry)
    {
        if (entry.Text is null)
            return "the value must be a string";
        if (ProtectionConverter.PreventsChanges(entry))
        {
            return "this key stopped changes, but GitOpsKafka applies the manifest; to prevent that, add the "
                + $"annotation {MetadataKeys.Suspend}";
        }

        // The same tool may apply the converted manifest.
        if (ProtectionConverter.PreventsPruning(entry))
            return null;
        if (entry.Name.Contains("strimzi.io/", StringComparison.Ordinal))
            return "only Strimzi reads this key";
        if (OwnershipPrefixes.Any(prefix => entry.Name.StartsWith(prefix, StringComparison.Ordinal)))
            return "the tool that applied the Strimzi resource could prune an object that has this key";
        if (ToolPrefixes.Any(prefix => entry.Name.StartsWith(prefix, StringComparison.Ordinal)))
            return "only Argo CD, Flux or Helm reads this key";
        return LiteralSecrets.IsLikely(entry.Name, entry.Text) ? InputField.SecretReason : null;
    }
}
