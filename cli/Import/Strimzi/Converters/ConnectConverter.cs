using GitOpsKafka.Cli.Import.Strimzi.Input;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters;

/// <summary>Converts the Connect clusters of the input and their connectors.</summary>
internal static class ConnectConverter
{
    public static void ConvertAll(Conversion conversion)
    {
        foreach (var connect in conversion.All(StrimziKinds.Connect))
            ConvertToNew(conversion, connect);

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
}
