using GitOpsKafka.Cli.Import.Strimzi.Input;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters.Connect;

/// <summary>
/// Converts a KafkaMirrorMaker2 to a KafkaConnect and a KafkaMirror for each source. Version <c>v1</c> has a target and
/// a source in each mirror, and <c>v1beta2</c> has a list of clusters that are referenced by alias.
/// </summary>
internal sealed class MirrorMakerConverter(Conversion conversion, StrimziResource mirrorMaker)
{
    private InputField Spec => mirrorMaker.Spec;

    public void Convert()
    {
        var target = Spec["target"].Or(ClusterNamedBy(Spec["connectCluster"]));
        var client = new ClientConverter(conversion, mirrorMaker.Namespace, target);
        if (client.KafkaName is null)
        {
            mirrorMaker.Skip(
                "a KafkaMirror writes only to a KafkaCluster in its namespace, and the target is not the bootstrap "
                    + "Service of a Strimzi cluster in that namespace"
            );
            return;
        }

        var workers = new WorkerConverter(conversion, mirrorMaker, target);
        var connection = client.ToReferences();
        target["alias"].Drop("a KafkaMirror uses the name of the KafkaCluster as the alias of its target");
        Spec["connectCluster"].CarryTo(connection);
        foreach (var mirror in Spec["mirrors"].Items())
        {
            if (mirror["targetCluster"].Text is { } alias && alias != target["alias"].Text)
            {
                mirror.Drop("a KafkaMirror writes only to the cluster of its KafkaConnect");
                continue;
            }

            var source = mirror["source"].Or(ClusterNamedBy(mirror["sourceCluster"]));
            new MirrorConverter(conversion, mirrorMaker, mirror).Convert(source, workers);
        }

        workers.Convert(connection);
        conversion.Note(
            "A KafkaMirror does not take over the progress of Strimzi's MirrorMaker, so it copies from the start. It "
                + "does not synchronize ACLs, and only the portable topic settings. Check its ACLs against "
                + "'gitopskafka docs guides/mirroring.md#topic-configuration-and-acls'."
        );
    }

    private InputField ClusterNamedBy(InputField alias) =>
        Spec["clusters"].Items().FirstOrDefault(cluster => cluster["alias"].Text == alias.Text) ?? InputField.Absent;
}
