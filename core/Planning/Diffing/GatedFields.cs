using System.Text.RegularExpressions;

namespace GitOpsKafka.Core.Planning.Diffing;

/// <summary>
/// The fields that a manifest can request and that an API server can disable. If the feature gate of a field is
/// off, the server drops the field without an error. The response does not distinguish that from one of the
/// <see cref="AdmissionMutations"/>, which are accepted, so the fields are listed here. Pure. Source:
/// dropDisabledFields in pkg/api/pod/util.go of Kubernetes.
/// </summary>
public static partial class GatedFields
{
    /// <summary>The reason of a change that needs a field that the API server does not store.</summary>
    public const string FieldNotSupported = nameof(FieldNotSupported);

    private const string ImageVolumePath = ".volumes.image";

    /// <summary>Each line has a feature gate and the endings of the paths of its fields, without list keys.</summary>
    private const string Table = """
        ClusterTrustBundleProjection .sources.clusterTrustBundle
        ContainerRestartRules .containers.restartPolicy .restartPolicyRules
        ContainerStopSignals .lifecycle.stopSignal
        DynamicResourceAllocation .resources.claims
        EnvFiles .valueFrom.fileKeyRef
        ImageVolume .volumes.image
        InPlacePodVerticalScaling .resizePolicy
        MatchLabelKeysInPodTopologySpread Constraints.matchLabelKeys
        PodCertificateRequest .sources.podCertificate
        SELinuxChangePolicy .seLinuxChangePolicy
        SupplementalGroupsPolicy .supplementalGroupsPolicy
        VolumeAttributesClass .volumeAttributesClassName
        """;

    private static readonly (string Ending, string Gate)[] Gates =
    [
        .. from line in Table.Split('\n', StringSplitOptions.TrimEntries)
        let words = line.Split(' ')
        from ending in words.Skip(1)
        select (ending, words[0]),
    ];

    /// <summary>Returns the feature gate of a path without list keys, or null if every server has the field.</summary>
    private static string? GateOf(string path) =>
        Array.Find(Gates, gate => path.EndsWith(gate.Ending, StringComparison.Ordinal)).Gate;

    public static bool ExistIn(KubeObject generated) => PathsIn(generated).Count > 0;

    /// <summary>Returns whether the live object already uses each gated field of the desired one.</summary>
    public static bool AreStoredIn(KubeObject live, KubeObject desired) =>
        !PathsIn(desired).Except(PathsIn(live), StringComparer.Ordinal).Any();

    /// <summary>Returns the message for a field that is missing from the result of a dry run, or null.</summary>
    /// <param name="live">The live object, or null. A field that it has already lost blocks no change.</param>
    public static string? DescribeDropped(KubeObject desired, KubeObject response, KubeObject? live)
    {
        var dropped = PathsIn(desired);
        foreach (var kept in PathsIn(response))
            dropped.Remove(kept);
        var deltas = ObjectDiff.Between(desired, response, MetadataKeys.FieldManager);
        var messages =
            from path in dropped
            from delta in live is null ? deltas : AdmissionMutations.Except(deltas, live)
            let changed = ListKey().Replace(delta.Path, "")
            where
                path.StartsWith(changed, StringComparison.Ordinal) || changed.StartsWith(path, StringComparison.Ordinal)
            let place = delta.Path + path[Math.Min(changed.Length, path.Length)..]
            select $"the API server drops {place} from {desired.Key}; {RemedyFor(path)}";
        return messages.FirstOrDefault();
    }

    /// <summary>Returns the message for an error about a field that the server does not know, or null.</summary>
    public static string? DescribeUnknown(ObjectKey key, string error) =>
        UnknownField().Match(error).Groups["path"] is { Success: true, Value: var path }
            ? $"the API server does not know {path} of {key}; {RemedyFor(ListKey().Replace(path, ""))}"
            : null;

    private static string RemedyFor(string path)
    {
        var edit = path.EndsWith(ImageVolumePath, StringComparison.Ordinal)
            ? "use delivery: InitContainer for a plugin image, remove any other image volume"
            : "remove the field from the manifest";
        return GateOf(path) is { } gate
            ? $"{edit}, or use a Kubernetes version with the feature gate {gate} enabled"
            : $"{edit}, or upgrade Kubernetes";
    }

    /// <summary>Returns one path for each occurrence of a gated field.</summary>
    private static List<string> PathsIn(KubeObject item) => item.At("spec") is { } spec ? [.. Walk(spec, "spec")] : [];

    private static IEnumerable<string> Walk(JsonElement value, string path)
    {
        if (GateOf(path) is not null && value.ValueKind != JsonValueKind.Array)
            yield return path;
        var nested = value.ValueKind switch
        {
            JsonValueKind.Array => value.EnumerateArray().SelectMany(item => Walk(item, path)),
            JsonValueKind.Object => value.EnumerateObject().SelectMany(item => Walk(item.Value, $"{path}.{item.Name}")),
            _ => [],
        };
        foreach (var found in nested)
            yield return found;
    }

    [GeneratedRegex(@"\[[^\]]*\]")]
    private static partial Regex ListKey();

    [GeneratedRegex(@"\s\.(?<path>\S+): field not declared in schema", RegexOptions.ExplicitCapture)]
    private static partial Regex UnknownField();
}
