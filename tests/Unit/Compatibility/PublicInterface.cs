using System.CommandLine;
using GitOpsKafka.Cli;
using GitOpsKafka.Core.CrdSchemas;
using GitOpsKafka.Tests.Unit.Docs;

namespace GitOpsKafka.Tests.Unit.Compatibility;

/// <summary>Lists the names that users' scripts and manifests depend on, one per line.</summary>
internal static class PublicInterface
{
    public static async Task<SortedSet<string>> ListAsync()
    {
        var names = new SortedSet<string>(await ProcessInterface.ListAsync(), StringComparer.Ordinal);
        var root = RootCommandFactory.Create(LiveServices.Create());
        names.UnionWith(Commands(root, "gitopskafka"));
        names.UnionWith(ResourceKinds.All.SelectMany(kind => Fields(KindSchema.Of(kind).Manifest, kind.Type.Kind)));
        names.UnionWith(RuleSet.All.Select(rule => $"rule {rule.Id}"));
        names.UnionWith(
            from type in EventTypes.ByName
            from property in type.Value.GetConstructors()[0].GetParameters()
            select $"event {type.Key} {JsonNamingPolicy.CamelCase.ConvertName(property.Name!)}"
        );
        names.UnionWith(ChartInterface.List());
        names.UnionWith(ReasonsPage.Names.Select(reason => $"reason {reason}"));
        names.UnionWith(AnnotationsPage.Names.Select(name => $"metadata {name}"));
        return names;
    }

    private static IEnumerable<string> Commands(Command command, string path) =>
        [
            $"command {path}",
            .. from option in command.Options
            from name in option.Aliases.Prepend(option.Name)
            select $"flag {path} {name}",
            .. from child in command.Subcommands
            from name in child.Aliases.Prepend(child.Name)
            from line in Commands(child, $"{path} {name}")
            select line,
        ];

    private static IEnumerable<string> Fields(SchemaNode node, string path) =>
        node switch
        {
            SchemaNode.Object fields => fields.Properties.SelectMany(field =>
                Fields(field.Node, $"{path}.{field.Name}")
            ),
            SchemaNode.List list => Fields(list.Items, $"{path}[]"),
            SchemaNode.Text { Allowed.IsDefaultOrEmpty: false } text => text.Allowed.Select(value =>
                $"field {path}={value}"
            ),
            _ => [$"field {path}"],
        };
}
