using System.Collections.Immutable;
using System.CommandLine;
using System.CommandLine.Parsing;
using System.Globalization;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Cli.Commands;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Platform.Balancing;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Cli.Rebalance;

/// <summary>
/// The arguments that the <c>rebalance</c> commands share: the cluster, the kubeconfig, and for <c>plan</c> and
/// <c>apply</c> the brokers to drain or fill.
/// </summary>
internal sealed class RebalanceOptions
{
    private readonly Argument<string> _name = new("NAME") { Description = "The name of the KafkaCluster." };
    private readonly Option<string?> _namespace = CommonOptions.Text(
        "--namespace",
        "The namespace of the KafkaCluster. Defaults to the namespace of the current context.",
        "NAMESPACE",
        "-n"
    );
    private readonly Option<int[]> _drain = BrokerListOption("--drain", "The brokers to move all replicas off.");
    private readonly Option<int[]> _fill = BrokerListOption(
        "--fill",
        "The brokers to fill up to their share of replicas. No other broker receives replicas."
    );
    private readonly KubernetesOptions _kubernetes = new();

    public void AddTo(Command command, bool withBrokers = true)
    {
        command.Add(_name);
        command.Add(_namespace);
        if (withBrokers)
            command.Add(_drain);
        if (withBrokers)
            command.Add(_fill);
        _kubernetes.AddTo(command);
    }

    public BalanceRequest ReadRequest(ParseResult parsed) =>
        new([.. parsed.GetValue(_drain) ?? []], [.. parsed.GetValue(_fill) ?? []]);

    /// <exception cref="CommandException">A broker does not exist, or is to be both drained and filled.</exception>
    public static void CheckBrokers(BalanceRequest request, HashSet<int> brokerIds)
    {
        if (request.Drain.Union(request.Fill).Except(brokerIds) is { IsEmpty: false } unknown)
            throw new CommandException(
                $"broker {string.Join(", ", unknown)} not found; the live brokers are "
                    + $"{string.Join(", ", brokerIds.Order())}"
            );
        if (request.Drain.Intersect(request.Fill) is { IsEmpty: false } both)
            throw new CommandException($"broker {string.Join(", ", both)} cannot be both drained and filled");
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

    private static Option<int[]> BrokerListOption(string option, string description) =>
        new(option)
        {
            Description = description,
            HelpName = "ID,...",
            CustomParser = ParseBrokerIds,
        };

    private static int[] ParseBrokerIds(ArgumentResult result)
    {
        var ids = ImmutableArray.CreateBuilder<int>();
        foreach (var item in result.Tokens.SelectMany(token => token.Value.Split(',', StringSplitOptions.TrimEntries)))
        {
            if (int.TryParse(item, NumberStyles.None, CultureInfo.InvariantCulture, out var id))
                ids.Add(id);
            else
                result.AddError($"\"{item}\" is not a valid broker id: expected a comma-separated list of integers");
        }

        return [.. ids];
    }
}
