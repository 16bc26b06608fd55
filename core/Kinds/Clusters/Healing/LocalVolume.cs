namespace GitOpsKafka.Core.Kinds.Clusters.Healing;

/// <summary>The one machine from which a PersistentVolume can be reached. Immutable.</summary>
/// <param name="Label">The label of the Node that the volume requires; null if it requires the Node's name.</param>
public sealed record LocalVolume(string? Label, string Machine)
{
    /// <summary>
    /// The endings of the labels with which storage drivers name one machine, such as <c>kubernetes.io/hostname</c> and
    /// <c>topology.topolvm.io/node</c>. A zone does not count, because its volumes outlive its last machine.
    /// </summary>
    private static readonly string[] MachineLabels = ["hostname", "/node", "nodename", "nodeid"];

    /// <returns>Null if other machines may reach the volume.</returns>
    public static LocalVolume? Of(KubeObject volume)
    {
        if (volume.At("spec", "nodeAffinity", "required", "nodeSelectorTerms").Items().ToList() is not [var term])
            return null;
        foreach (var requirement in term.At("matchExpressions").Items().Concat(term.At("matchFields").Items()))
        {
            if (requirement.Text("operator") != "In" || requirement.At("values").Items().ToList() is not [var value])
                continue;
            var key = requirement.Text("key") ?? "";
            if (key == "metadata.name")
                return new LocalVolume(null, value.ToString());
            if (Array.Exists(MachineLabels, ending => key.EndsWith(ending, StringComparison.OrdinalIgnoreCase)))
                return new LocalVolume(key, value.ToString());
        }
        return null;
    }
}
