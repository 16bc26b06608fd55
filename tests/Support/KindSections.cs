using GitOpsKafka.Core.CrdSchemas;
using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Ui.Hosting;

namespace GitOpsKafka.Tests.Support;

/// <summary>
/// Generates the parts of the files in <c>manifests</c> that list kinds or the objects that they generate and watch.
/// </summary>
internal static class KindSections
{
    private const string Watch = "list, watch";
    private const string Manage = "get, list, watch, create, patch, delete";

    /// <summary>The lines of each section by its name, without indentation.</summary>
    public static IReadOnlyDictionary<string, string[]> All { get; } =
        new Dictionary<string, string[]>(StringComparer.Ordinal)
        {
            ["crd-files"] = [.. CrdFiles.Kinds.Select(kind => $"- {CrdFile(kind)}")],
            ["argocd-health"] = [.. HealthChecks()],
            ["view-rules"] =
            [
                .. RoleRule(ResourceKinds.Group, Plurals(_ => true), "get, list, watch"),
                .. RoleRules([ResourceType.KafkaOperations], "get, list, watch"),
            ],
            ["reconciler-rules"] =
            [
                .. RoleRule(ResourceKinds.Group, Plurals(_ => true), Watch),
                .. RoleRule(ResourceKinds.Group, Plurals(IsSource, "/status"), "patch"),
                .. RoleRules(ResourceKinds.WatchedTypes.Concat(OptionalTypes.All), Watch),
                .. RoleRules([ResourceType.KafkaOperations], Watch),
            ],
            ["worker-rules"] =
            [
                .. RoleRule(ResourceKinds.Group, Plurals(_ => true), Manage),
                .. RoleRule(ResourceKinds.Group, Plurals(_ => true, "/status"), "patch"),
                .. RoleRules(ResourceKinds.GeneratedTypes.Concat(OptionalTypes.All), Manage),
                // OpenShift requires this permission for a route that names its host.
                .. RoleRule(ResourceType.Routes.Group, ["routes/custom-host"], "create, update"),
                .. RoleRules(ResourceKinds.WatchedTypes.Except(ResourceKinds.GeneratedTypes), Watch),
                .. RoleRules([ResourceType.KafkaOperations], Manage),
            ],
            ["webhook-rules"] = RoleRule(ResourceKinds.Group, Plurals(_ => true), Watch),
            ["console-rules"] =
            [
                .. RoleRule(ResourceKinds.Group, Plurals(_ => true), Watch),
                .. RoleRules(ConsoleWatches.GeneratedTypes, Watch),
            ],
            ["validating-rules"] =
            [
                .. WebhookRule(Plurals(_ => true), "CREATE, UPDATE, DELETE"),
                .. WebhookRule(Plurals(kind => kind.Scale is not null, "/scale"), "UPDATE"),
                .. RecordRule("CREATE, UPDATE, DELETE"),
            ],
            ["mutating-rules"] = [.. WebhookRule(Plurals(_ => true), "CREATE, UPDATE"), .. RecordRule("UPDATE")],
        };

    private static bool IsSource(KindDefinition kind) => kind.Category == KindCategory.Source;

    private static string CrdFile(ResourceKind kind) => $"{kind.Type.Group}_{kind.Type.Plural}.yaml";

    private static IEnumerable<string> Plurals(Func<KindDefinition, bool> predicate, string subresource = "") =>
        ResourceKinds.All.Where(predicate).Select(kind => kind.Type.Plural + subresource);

    /// <summary>Returns an alias for each kind except KafkaCluster, whose entry holds the script.</summary>
    private static IEnumerable<string> HealthChecks() =>
        from kind in ResourceKinds.All
        where kind.Name != KafkaCluster.KindName
        select $"resource.customizations.health.{kind.Type.Group}_{kind.Name}: *health";

    private static IEnumerable<string> RoleRules(IEnumerable<ResourceType> types, string verbs) =>
        types
            .GroupBy(type => type.Group, type => type.Plural)
            .OrderBy(group => group.Key, StringComparer.Ordinal)
            .SelectMany(group => RoleRule(group.Key, group.Order(StringComparer.Ordinal), verbs));

    private static string[] RoleRule(string group, IEnumerable<string> resources, string verbs) =>
        [
            $"- apiGroups: [{(group.Length == 0 ? "\"\"" : group)}]",
            $"  resources: [{string.Join(", ", resources)}]",
            $"  verbs: [{verbs}]",
        ];

    private static string[] RecordRule(string operations) =>
        WebhookRule([ResourceType.KafkaOperations.Plural], operations, ResourceType.KafkaOperations.Group);

    private static string[] WebhookRule(
        IEnumerable<string> resources,
        string operations,
        string group = ResourceKinds.Group
    ) =>
        [
            $"- apiGroups: [{group}]",
            $"  apiVersions: [{ResourceKinds.Version}]",
            $"  resources: [{string.Join(", ", resources)}]",
            $"  operations: [{operations}]",
            "  scope: Namespaced",
        ];
}
