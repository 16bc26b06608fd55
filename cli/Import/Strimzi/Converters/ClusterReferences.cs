using System.Text.RegularExpressions;
using GitOpsKafka.Cli.Import.Strimzi.Input;
using GitOpsKafka.Core.Kinds.ExternalClusters;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters;

/// <summary>
/// Converts the ways in which Strimzi's resources name a Kafka cluster: a label, or a bootstrap address.
/// </summary>
internal static partial class ClusterReferences
{
    /// <summary>Returns the <c>clusterRef</c> of a topic or user. Skips a resource that names no cluster.</summary>
    public static JsonObject? ClusterRefOf(Conversion conversion, StrimziResource resource)
    {
        if (resource.ClusterLabel.Text is not { } cluster)
        {
            resource.Skip("it does not name its Kafka cluster; add the label strimzi.io/cluster");
            return null;
        }

        return Json.Object(
            ("kind", conversion.IsExternal ? ExternalKafkaCluster.KindName : null),
            ("name", resource.ClusterLabel.As(conversion.NameOf(cluster)))
        );
    }

    /// <summary>
    /// Returns the Kafka whose Entity Operator manages a topic or user, or null if the input lacks it.
    /// </summary>
    public static StrimziResource? KafkaOf(Conversion conversion, StrimziResource resource)
    {
        var name = resource.ClusterLabel.Text;
        var @operator = resource.Kind == StrimziKinds.Topic ? "topicOperator" : "userOperator";
        return conversion.Find(StrimziKinds.Kafka, resource.Namespace, name)
            ?? conversion
                .All(StrimziKinds.Kafka)
                .FirstOrDefault(kafka =>
                    kafka.Name == name
                    && kafka.Spec["entityOperator"][@operator]["watchedNamespace"].Text == resource.Namespace
                );
    }

    /// <summary>
    /// Returns the namespace of the cluster of a topic or user. Strimzi lets a watched namespace manage everything in
    /// the cluster, which <c>spec.tenants</c> does not allow.
    /// </summary>
    public static string NamespaceOf(Conversion conversion, StrimziResource resource)
    {
        if (KafkaOf(conversion, resource) is not { } kafka || kafka.Namespace == resource.Namespace)
            return resource.Namespace;
        conversion.Note(
            $"The topics and users of {kafka} move from the namespace {resource.Namespace} to {kafka.Namespace}, so "
                + "copy the Secrets that they reference. To keep them in their namespace, use spec.tenants."
        );
        return kafka.Namespace;
    }

    /// <summary>
    /// Returns the name of the Kafka whose bootstrap Service has the address, if it is in the namespace.
    /// </summary>
    public static string? KafkaNameAt(InputField bootstrapServers, string @namespace)
    {
        var address = BootstrapAddress().Match(bootstrapServers.Text ?? "");
        var addressNamespace = address.Groups["namespace"];
        return address.Success && (!addressNamespace.Success || addressNamespace.Value == @namespace)
            ? address.Groups["name"].Value
            : null;
    }

    [GeneratedRegex(
        @"^(?<name>[a-z0-9-]+)-kafka-(bootstrap|brokers)(\.(?<namespace>[a-z0-9-]+)(\.svc(\.[a-z0-9.-]+)?)?)?:[0-9]+\z",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex BootstrapAddress();
}
