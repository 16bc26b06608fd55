using GitOpsKafka.Cli.Import.Strimzi.Input;
using GitOpsKafka.Core.Kinds.ExternalServices;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters.Connect;

/// <summary>Converts the Connect clusters of the input and their connectors.</summary>
internal static class ConnectConverter
{
    public static void ConvertAll(Conversion conversion)
    {
        foreach (var connect in conversion.All(StrimziKinds.Connect))
        {
            if (conversion.IsExternal)
                ConvertToExternal(conversion, connect);
            else
                ConvertToNew(conversion, connect);
        }

        var orphans = conversion
            .All(StrimziKinds.Connector)
            .Where(connector =>
                conversion.Find(StrimziKinds.Connect, connector.Namespace, connector.ClusterLabel.Text) is null
            );
        foreach (var connector in orphans)
        {
            new ConnectorConverter(conversion, connector).Convert(
                conversion.IsExternal ? null : new ConnectSecrets(conversion, connector.Namespace, InputField.Absent)
            );
        }
    }

    private static void ConvertToNew(Conversion conversion, StrimziResource connect)
    {
        var workers = new WorkerConverter(conversion, connect, connect.Spec);
        foreach (var connector in conversion.ChildrenOf(connect, StrimziKinds.Connector))
            new ConnectorConverter(conversion, connector).Convert(workers.Secrets);
        var client = new ClientConverter(conversion, connect.Namespace, connect.Spec);
        workers.Convert(client.UsesConvertedCluster ? client.ToReferences() : client.ToConnectFields());
    }

    private static void ConvertToExternal(Conversion conversion, StrimziResource connect)
    {
        foreach (var connector in conversion.ChildrenOf(connect, StrimziKinds.Connector))
            new ConnectorConverter(conversion, connector).Convert(null);
        connect.Spec.Drop("Strimzi continues to run the workers");
        var url = connect.Status["url"].Text ?? $"http://{connect.Name}-connect-api.{connect.Namespace}.svc:8083";
        var spec = Json.Object(
            ("connection", Json.Object(("url", url))),
            ("mode", "Observe"),
            ("deletionDelay", DeletionDelays.Recommended)
        );
        conversion.Add(ExternalKafkaConnect.KindName, connect.Namespace, connect.Name, spec, connect);
        conversion.AddStep(
            $"Add a NetworkPolicy that lets the GitOpsKafka pods reach port 8083 of {connect}. Strimzi's policy allows "
                + "only its operator."
        );
    }
}
