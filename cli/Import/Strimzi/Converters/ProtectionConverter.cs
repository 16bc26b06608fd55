using GitOpsKafka.Cli.Import.Strimzi.Input;
using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters;

/// <summary>
/// Converts the labels and annotations that keep Argo CD, Flux, Helm or Strimzi from deleting something. GitOpsKafka
/// does not read them, so without the equivalent field it would prune what they protected.
/// </summary>
internal static class ProtectionConverter
{
    /// <summary>Source: https://argo-cd.readthedocs.io/en/stable/user-guide/sync-options/.</summary>
    private static readonly string[] SyncOptions = ["Prune=false", "Prune=confirm", "Delete=false", "Delete=confirm"];

    /// <summary>Returns whether a label or an annotation keeps Argo CD, Flux or Helm from pruning the object.</summary>
    public static bool PreventsPruning(InputField entry) =>
        entry.Name switch
        {
            "argocd.argoproj.io/sync-options" => (entry.Text ?? "")
                .Split(',', StringSplitOptions.TrimEntries)
                .Intersect(SyncOptions, StringComparer.OrdinalIgnoreCase)
                .Any(),
            "kustomize.toolkit.fluxcd.io/prune" or "kustomize.toolkit.fluxcd.io/reconcile" => Has(entry, "disabled"),
            "kustomize.toolkit.fluxcd.io/ssa" => Has(entry, "Ignore"),
            "helm.sh/resource-policy" => Has(entry, "keep"),
            _ => false,
        };

    /// <summary>Protects a manifest if one of the resources that it replaces was protected.</summary>
    public static void Convert(Conversion conversion, ImportedManifest manifest, IEnumerable<StrimziResource> sources)
    {
        // The deletion of a kind without this field, such as an external cluster, changes no server.
        if (ResourceKinds.Get(manifest.Kind).Deletion.Protection == ProtectionRule.None)
            return;
        var entries = sources
            .SelectMany(source =>
                source.Metadata["labels"].Entries().AddRange(source.Metadata["annotations"].Entries())
            )
            .ToList();
        var isTopic = manifest.Kind == KafkaTopic.KindName;
        foreach (var entry in entries.Where(PreventsPruning))
        {
            if (!PreventsChanges(entry))
                entry.CarryTo(manifest.Spec);
            manifest.Spec["deletionProtection"] = true;
            conversion.Note(
                $"Each resource that {entry.Name} protected from pruning has spec.deletionProtection. "
                    + "A topic also has spec.deletionPolicy: Retain."
            );
        }

        if (isTopic && entries.Exists(entry => PreventsPruning(entry) || IsUnmanaged(entry)))
            manifest.Spec["deletionPolicy"] = nameof(TopicDeletionPolicy.Retain);
    }

    /// <summary>Returns whether the entry keeps a tool from applying the resource.</summary>
    public static bool PreventsChanges(InputField entry) =>
        IsUnmanaged(entry)
        || (entry.Name == "strimzi.io/pause-reconciliation" && entry.IsTrue)
        || (entry.Name == "kustomize.toolkit.fluxcd.io/reconcile" && Has(entry, "disabled"))
        || (entry.Name == "kustomize.toolkit.fluxcd.io/ssa" && Has(entry, "Ignore"));

    /// <summary>Strimzi neither changes nor deletes the topic of an unmanaged KafkaTopic.</summary>
    private static bool IsUnmanaged(InputField entry) => entry.Name == "strimzi.io/managed" && Has(entry, "false");

    private static bool Has(InputField entry, string value) =>
        string.Equals(entry.Text?.Trim(), value, StringComparison.OrdinalIgnoreCase);
}
