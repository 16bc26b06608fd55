using GitOpsKafka.Cli.Import.Strimzi.Input;
using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Kinds.ExternalServices;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters.Connect;

/// <summary>Converts a KafkaConnector of Strimzi. The connector keeps its name, to which its offsets belong.</summary>
internal sealed class ConnectorConverter(Conversion conversion, StrimziResource connector)
{
    private InputField Spec => connector.Spec;

    /// <param name="secrets">The Secrets of the new Connect cluster. Null if Strimzi keeps running the workers.</param>
    public void Convert(ConnectSecrets? secrets)
    {
        if (connector.ClusterLabel.Text is not { } connect)
        {
            connector.Skip("it does not name its Connect cluster; add the label strimzi.io/cluster");
            return;
        }

        var config = Spec["config"].Entries().Where(entry => !HasOwnField(entry)).ToList();
        var preserved = secrets is null ? config.FindAll(ConfigConverter.IsSecret) : [];
        var spec = Json.Object(
            (
                "connectRef",
                Json.Object(
                    ("kind", conversion.IsExternal ? ExternalKafkaConnect.KindName : null),
                    ("name", connector.ClusterLabel.As(conversion.NameOf(connect)))
                )
            ),
            ("class", Spec["class"].Or(Spec["config"]["connector.class"]).Copy()),
            ("tasksMax", ConvertTasksMax()),
            ("state", ConvertState(Spec)),
            ("autoRestart", ConvertAutoRestart(Spec["autoRestart"])),
            (
                "config",
                Json.Map(config.Except(preserved), entry =>
                    secrets is null
                        ? ConfigConverter.ConvertValue(entry)
                        : secrets.ConvertSetting(entry, connector.Name)
                )
            ),
            ("preservedConfig", Json.List(preserved.Select(entry => entry.As(entry.Name))))
        );
        foreach (var entry in Spec["config"].Entries().Where(HasOwnField))
            entry.Drop("the name, class and tasksMax of the resource take precedence over this key");
        conversion.Add(KafkaConnector.KindName, connector.Namespace, connector.Name, spec, connector);
        if (!conversion.IsExternal)
            config.ForEach(CheckForOldAddress);
    }

    /// <summary>Converts <c>state</c>, or else the deprecated field <c>pause</c>.</summary>
    public static JsonNode? ConvertState(InputField spec)
    {
        var pause = spec["pause"];
        if (spec["state"].Exists)
            pause.Drop("the field state takes precedence");
        return spec["state"].Copy() ?? (pause.Exists ? pause.As(pause.IsTrue ? "paused" : "running") : null);
    }

    private static bool HasOwnField(InputField entry) => entry.Name is "name" or "connector.class" or "tasks.max";

    /// <summary>Some connectors, such as Debezium's, have Kafka clients with their own bootstrap servers.</summary>
    private void CheckForOldAddress(InputField entry)
    {
        var name = ClusterReferences.KafkaNameAt(entry, connector.Namespace);
        if (conversion.Find(StrimziKinds.Kafka, connector.Namespace, name) is { } kafka)
        {
            conversion.AddStep(
                $"In {connector}, {entry.Name} is the address of Strimzi's cluster. Change it to a listener of "
                    + $"KafkaCluster {conversion.NameOf(kafka.Name)}."
            );
        }
    }

    private JsonNode? ConvertTasksMax()
    {
        var tasksMax = Spec["tasksMax"].Or(Spec["config"]["tasks.max"]);
        return tasksMax.Integer is { } count ? tasksMax.CarryTo<JsonNode>(count) : tasksMax.Copy();
    }

    /// <summary>In Strimzi, <c>enabled</c> defaults to true if <c>autoRestart</c> is present.</summary>
    private static JsonObject? ConvertAutoRestart(InputField autoRestart)
    {
        var enabled = autoRestart["enabled"];
        if (autoRestart.Exists && (enabled.IsTrue || !enabled.Exists))
            return enabled.CarryTo(new JsonObject().With(("maxRestarts", autoRestart["maxRestarts"].Copy())));
        autoRestart.Drop("automatic restarts are disabled by default");
        return null;
    }
}
