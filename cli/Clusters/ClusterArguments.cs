using System.CommandLine;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Cli.Commands;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Cli.Clusters;

/// <summary>The arguments and flags with which a command selects one live KafkaCluster.</summary>
internal class ClusterArguments
{
    private readonly Argument<string> _name = new("NAME") { Description = "The name of the KafkaCluster." };
    private readonly Option<string?> _namespace = CommonOptions.Text(
        "--namespace",
        "The namespace of the KafkaCluster. Defaults to the namespace of the current context.",
        "NAMESPACE",
        "-n"
    );
    private readonly KubernetesOptions _kubernetes = new();

    /// <param name="options">The flags that the help lists between the namespace and the kubeconfig.</param>
    public void AddTo(Command command, IEnumerable<Option> options)
    {
        command.Add(_name);
        command.Add(_namespace);
        foreach (var option in options)
            command.Add(option);
        _kubernetes.AddTo(command);
    }

    public KubernetesAccess ConnectToKubernetes(ParseResult parsed, CliServices services) =>
        services.Kubernetes(_kubernetes.Read(parsed, services));

    /// <returns>The live KafkaCluster.</returns>
    /// <exception cref="CommandException">The cluster does not exist.</exception>
    public async Task<KubeObject> GetClusterAsync(
        ParseResult parsed,
        KubernetesAccess kubernetes,
        CancellationToken cancellationToken
    )
    {
        var name = parsed.GetRequiredValue(_name);
        if (name.Split('/') is [var kind, var bareName] && KindNames.Find(kind)?.Type.Kind == KafkaCluster.KindName)
            name = bareName;
        var key = ResourceKey.TryParse(
            $"{KafkaCluster.KindName}/{parsed.GetValue(_namespace) ?? kubernetes.Namespace}/{name}",
            out var parsedKey
        )
            ? parsedKey
            : throw new CommandException($"\"{name}\" is not a valid KafkaCluster name");
        return await kubernetes.Api.GetAsync(ResourceKinds.ObjectOf(key), cancellationToken)
            ?? throw new CommandException($"{key} does not exist");
    }
}
