using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Kinds.ExternalServices;

namespace GitOpsKafka.Cli.Import.Live;

/// <summary>
/// Converts connectors to KafkaConnectors. A setting that may be a secret is listed in <c>preservedConfig</c>, so its
/// value stays in Kafka Connect. Not thread-safe.
/// </summary>
internal sealed class ConnectorImporter(ImportScope scope, ImportResult result)
{
    private const string ClassKey = "connector.class";
    private const string TasksKey = "tasks.max";

    public void Add(IReadOnlyDictionary<string, ConnectorView> connectors)
    {
        result.Listings.Add(
            scope.ListingOf<KafkaConnector>(
                ExternalKafkaConnect.KindName,
                ObjectType.Connector,
                connectors.Keys,
                connector => connector.ConnectorName
            )
        );
        var selected = connectors.Keys.Where(name => scope.Filter.Includes(ObjectType.Connector, name)).ToList();
        var names = ResourceNames.Assign(selected);
        foreach (var connector in selected)
        {
            var view = connectors[connector];
            if (ExplainOmission(view) is { } reason)
                result.Omissions.Add(new Omission($"connector \"{connector}\"", null, reason));
            else
                result.Manifests.Add(Convert(connector, view, names[connector]));
        }
    }

    private static string? ExplainOmission(ConnectorView view) =>
        view switch
        {
            { TargetState: null } =>
                $"it is {view.State}, so Connect does not reveal whether it should run; import it again when it is "
                    + "running, paused or stopped",
            _ when TasksOf(view) is null => $"a manifest can specify {TasksKey} only as a plain number",
            _ => null,
        };

    private static int? TasksOf(ConnectorView view)
    {
        var text = view.Config.GetValueOrDefault(TasksKey, "1");
        return int.TryParse(text, CultureInfo.InvariantCulture, out var tasks) && Print.Value(tasks) == text
            ? tasks
            : null;
    }

    private ImportedManifest Convert(string connector, ConnectorView view, string name)
    {
        var config = new JsonObject();
        var preserved = new List<string>();
        foreach (var (key, value) in view.Config.RemoveRange(["name", ClassKey, TasksKey]))
        {
            if (SuspectedSecrets.Contain(key, value))
                preserved.Add(key);
            else
                config[key] = value;
        }

        if (preserved.Count > 0)
        {
            result.Notes.Add(
                $"Connector \"{connector}\" keeps these values in Kafka Connect, because they may be secrets: "
                    + $"{string.Join(", ", preserved)}."
            );
        }

        var spec = new JsonObject
        {
            ["connectRef"] = scope.ReferenceTo(ExternalKafkaConnect.KindName),
            ["connectorName"] = name == connector ? null : connector,
            ["class"] = view.Config.GetValueOrDefault(ClassKey),
            ["tasksMax"] = TasksOf(view),
            ["config"] = config,
            ["preservedConfig"] = new JsonArray([.. preserved]),
            ["state"] = Print.EnumValue(view.TargetState!.Value),
        };
        return new ImportedManifest(KafkaConnector.KindName, scope.Namespace, name, spec);
    }
}
