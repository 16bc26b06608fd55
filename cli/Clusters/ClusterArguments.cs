using System.CommandLine;
using GitOpsKafka.Cli.Commands;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Core.Kinds.Clusters;

namespace GitOpsKafka.Cli.Clusters;

/// <summary>The arguments and flags with which a command selects one live KafkaCluster.</summary>
internal sealed class ClusterArguments(Command command)
{
    private readonly Argument<string> _name = command.AddArgument("NAME", "The name of the KafkaCluster.");
    private readonly Option<string?> _namespace = command.AddNamespace(
        "The namespace of the KafkaCluster. Defaults to the namespace of the current context."
    );

    /// <returns>The live KafkaCluster.</returns>
    /// <exception cref="CommandException">The cluster does not exist.</exception>
    public async Task<KubeObject> GetClusterAsync(KubernetesAccess kubernetes, CancellationToken cancellationToken)
    {
        var name = _name.Value;
        if (name.Split('/') is [var kind, var bareName] && KindNames.Find(kind)?.Type.Kind == KafkaCluster.KindName)
            name = bareName;
        var key = ResourceKey.TryParse(
            $"{KafkaCluster.KindName}/{_namespace.Value ?? kubernetes.Namespace}/{name}",
            out var parsedKey
        )
            ? parsedKey
            : throw new CommandException($"\"{name}\" is not a valid KafkaCluster name");
        return await kubernetes.Api.GetAsync(ResourceKinds.ObjectOf(key), cancellationToken)
            ?? throw new CommandException($"{key} does not exist");
    }
}
