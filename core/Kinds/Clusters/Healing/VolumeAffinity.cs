namespace GitOpsKafka.Core.Kinds.Clusters.Healing;

/// <summary>Converts the node affinity of a PersistentVolume to label selectors for Nodes. Pure.</summary>
public static class VolumeAffinity
{
    /// <summary>
    /// Returns selectors that together match every machine that can reach the volume. They may match further machines,
    /// because only the operator <c>In</c> is converted.
    /// </summary>
    /// <returns>Empty if any machine may reach the volume.</returns>
    public static IReadOnlyList<string> SelectorsOf(KubeObject volume)
    {
        var terms = volume.At("spec", "nodeAffinity", "required", "nodeSelectorTerms").Items();
        var selectors = terms.SelectMany(SelectorsOf).ToList();
        return selectors.Contains("") ? [] : selectors;
    }

    private static List<string> SelectorsOf(JsonElement term)
    {
        List<string> selectors = [""];
        foreach (var requirement in term.At("matchExpressions").Items().Where(item => item.Text("operator") == "In"))
            selectors =
            [
                .. from selector in selectors
                from value in requirement.At("values").Items()
                select $"{selector},{requirement.Text("key")}={value}".TrimStart(','),
            ];
        return selectors;
    }
}
