namespace GitOpsKafka.Reconciler.Rendering;

/// <summary>
/// The fields that Kustomize 5.8 knows. Anything else is rejected, because a field of a later version could name a file
/// or URL that the scan would miss. Source: https://github.com/kubernetes-sigs/kustomize/tree/master/api/types.
/// </summary>
internal static class KustomizeFields
{
    public static IReadOnlySet<string> Kustomization { get; } =
        Set(
            "apiVersion kind metadata openapi namePrefix nameSuffix namespace commonLabels labels commonAnnotations "
                + "patchesStrategicMerge patchesJson6902 patches images imageTags replacements replicas "
                + "vars sortOptions "
                + "resources components crds bases configMapGenerator secretGenerator helmGlobals helmCharts "
                + "generatorOptions "
                + "configurations generators transformers validators buildMetadata"
        );

    /// <summary>A folder of plugin configurations may only list them. A patch could change their paths.</summary>
    public static IReadOnlySet<string> PluginFolder { get; } = Set("apiVersion kind metadata resources bases");

    public static IReadOnlySet<string> HelmGlobals { get; } = Set("chartHome");

    public static IReadOnlySet<string> HelmChart { get; } =
        Set(
            "name version repo releaseName namespace valuesFile additionalValuesFiles valuesInline "
                + "valuesMerge includeCRDs "
                + "skipHooks skipTests apiVersions kubeVersion devel"
        );

    /// <summary>The built-in plugins, except for the Helm generator, which <c>helmCharts</c> replaces.</summary>
    public static IReadOnlySet<string> Plugins { get; } =
        Set(
            "AnnotationsTransformer ConfigMapGenerator HashTransformer IAMPolicyGenerator ImageTagTransformer "
                + "LabelTransformer NamespaceTransformer PatchJson6902Transformer PatchStrategicMergeTransformer "
                + "PatchTransformer PrefixSuffixTransformer PrefixTransformer ReplacementTransformer "
                + "ReplicaCountTransformer "
                + "SecretGenerator SuffixTransformer ValueAddTransformer"
        );

    /// <summary>
    /// Returns the first field that is unknown or that Go could confuse with another field. Its JSON decoder ignores
    /// case, and treats some non-ASCII letters as ASCII ones.
    /// </summary>
    /// <param name="known">Null to allow any name.</param>
    public static ManifestEntry? FirstUnsupported(ManifestNode? node, IReadOnlySet<string>? known)
    {
        var seen = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        return (node as ManifestNode.Map)?.Entries.FirstOrDefault(entry =>
            !entry.Key.All(char.IsAscii) || !seen.Add(entry.Key) || known?.Contains(entry.Key) == false
        );
    }

    private static HashSet<string> Set(string names) => new(names.Split(' '), StringComparer.OrdinalIgnoreCase);
}
