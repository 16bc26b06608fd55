using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Clients.PortForwarding;
using GitOpsKafka.Reconciler.Rendering;

namespace GitOpsKafka.Cli.Commands;

/// <summary>The arguments of <c>plan</c>. Immutable.</summary>
/// <param name="Revision">Null for the working tree.</param>
/// <param name="Source">The name of the GitSource; null to derive it from the repository.</param>
/// <param name="KafkaBootstrap">
/// The bootstrap servers, by resource key, of clusters that are not reached through their Service.
/// </param>
/// <param name="Prune">Whether deletions are planned; null to plan them only for a single folder.</param>
internal sealed record PlanRequest(
    string[] Paths,
    string? Revision,
    string? Namespace,
    string? Source,
    bool WithKafka,
    IReadOnlyDictionary<string, string> KafkaBootstrap,
    bool? Prune,
    KubernetesTarget Kubernetes,
    string Format
)
{
    /// <summary>Whether the skipped documents are listed.</summary>
    public bool IsVerbose { get; init; }

    /// <summary>The Git revision that stands in for the cluster; null for a live plan.</summary>
    public string? Base { get; init; }

    /// <summary>Whether the preview of a restore may send Secrets to a store that only a manifest names.</summary>
    public bool TrustsRestoreStorage { get; init; }

    /// <summary>Whether Kafka Connect may validate the configuration of a connector with its secrets.</summary>
    public bool TrustsConnectorConfig { get; init; }

    /// <summary>The names of the <see cref="FailureConditions"/> that fail the command.</summary>
    public IReadOnlyList<string> FailOn { get; init; } = [];

    /// <summary>Whether the text and the Markdown list what they otherwise only count.</summary>
    public bool ShowsDetails { get; init; }

    /// <summary>Whether existing warnings are listed too. A warning that fails the command must be visible.</summary>
    public bool ListsAllWarnings => ShowsDetails || Format is not ("text" or "markdown") || FailOn.Contains("warning");

    public PortForwardMode PortForward { get; init; }

    public HelmOptions Helm { get; init; } = new();
}
