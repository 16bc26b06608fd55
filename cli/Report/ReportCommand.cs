using System.CommandLine;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Clusters;
using GitOpsKafka.Queries.Resources;
using GitOpsKafka.Queries.Topics;
using GitOpsKafka.Queries.Usage;

namespace GitOpsKafka.Cli.Report;

/// <summary><c>gitopskafka report</c> prints the storage, partitions and traffic of each team.</summary>
internal sealed class ReportCommand(Command command, CliServices services) : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "report",
        "Print the usage of each team against its budget, and the unused topics.",
        """
        # Report the clusters of a namespace, with the topics that were unused for 30 days
        gitopskafka report -n streaming

        # Group the topics by their owner label, for a spreadsheet
        gitopskafka report shared -n streaming --by-label owner -o csv

        # List every topic, and find those that were unused for 90 days
        gitopskafka report -A --all-topics --unused-for 90d
        """,
        """
        0  Success
        1  A request to Kafka failed, so some values are unknown
        2  Invalid usage, no cluster was found, or the request to Kubernetes failed
        """
    );

    private readonly Argument<string?> _name = command.AddOptionalArgument(
        "CLUSTER",
        "The name of the cluster. Defaults to all clusters."
    );
    private readonly Option<string?> _namespace = command.AddNamespace(
        "The namespace of the clusters. Defaults to the namespace of the current context."
    );
    private readonly Option<bool> _allNamespaces = command.AddAllNamespaces();
    private readonly Option<string?> _label = command.AddText(
        "--by-label",
        "Group the topics by this label instead of by tenant.",
        "KEY"
    );
    private readonly Option<string?> _unusedFor = command.AddText(
        "--unused-for",
        "The time without writes and reads after which a topic is unused. Defaults to 30d.",
        "DURATION"
    );
    private readonly Option<bool> _topics = command.AddFlag(
        "--all-topics",
        "List every topic. In CSV, the topics replace the teams."
    );
    private readonly Option<string> _output = command.AddOutput("table", "json", "yaml", "csv");
    private readonly KubernetesOptions _kubernetes = new(command, services);
    private readonly ServerAddressOption _servers = new(command);
    private readonly PortForwardOption _portForward = new(command);

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        var request = new UsageRequest(ParseIdle(_unusedFor.Value ?? "30d"), _label.Value, services.Time.GetUtcNow());
        using var kubernetes = _kubernetes.Connect();
        var @namespace = _allNamespaces.Value ? null : _namespace.Value ?? kubernetes.Namespace;
        var clusters = await ListClustersAsync(kubernetes.Api, @namespace, _name.Value, cancellationToken);

        using var forwarder = services.Forwarder(() => kubernetes.Api, _portForward.Read());
        var addresses = _servers.Read(clusters is [var only] ? only.Key : null);
        var kafka = services.Kafka(kubernetes.Api, new ServerRoutes(addresses, forwarder));
        using var owner = kafka as IDisposable;
        var report = new List<ClusterUsage>();
        foreach (var cluster in clusters)
            report.Add(await ReadAsync(kubernetes.Api, kafka, cluster, request, cancellationToken));

        Print(services.Console, report, _output.Value, _topics.Value);
        return report.Exists(usage => usage.Problem is not null) ? ExitCode.Findings : ExitCode.Success;
    }

    private static TimeSpan ParseIdle(string text) =>
        DurationText.TryParse(text) is { TotalHours: >= 1, TotalDays: <= 3_650 } idle
            ? idle
            : throw new CommandException($"--unused-for {text}: must be a duration from 1h to 3650d, such as 30d");

    private static async Task<List<ResourceEntry>> ListClustersAsync(
        IKubernetesApi api,
        string? @namespace,
        string? name,
        CancellationToken cancellationToken
    )
    {
        var clusters = new List<ResourceEntry>();
        foreach (var kind in LiveClusters.KindNames)
        {
            var list = await api.ListAsync(ResourceKinds.Get(kind).Type, @namespace, null, cancellationToken);
            clusters.AddRange(
                list.Items.Where(live => name is null || live.Key.Name == name).Select(live => new ResourceEntry(live))
            );
        }

        if (clusters.Count > 0)
            return clusters;

        var place = @namespace is null ? "" : $" in namespace {@namespace}; use -n or -A for other namespaces";
        throw new CommandException($"no cluster{(name is null ? "" : $" {name}")} was found{place}");
    }

    private static async Task<ClusterUsage> ReadAsync(
        IKubernetesApi api,
        IKafkaAdminProvider kafka,
        ResourceEntry cluster,
        UsageRequest request,
        CancellationToken cancellationToken
    )
    {
        var declared = new List<ResourceEntry>();
        var namespaces = ClusterScope
            .TenantsOf(cluster)
            .SelectMany(tenant => tenant.Namespaces)
            .Prepend(cluster.Key.Namespace);
        foreach (var @namespace in namespaces.Distinct(StringComparer.Ordinal))
        {
            var list = await api.ListAsync(ResourceKinds.Topics, @namespace, null, cancellationToken);
            declared.AddRange(
                list.Items.Select(live => new ResourceEntry(live)).Where(entry => entry.Parent == cluster.Key)
            );
        }

        var facts = await new UsageReader(kafka.For(cluster.Key)).ReadAsync(
            request.Idle,
            request.Now,
            cancellationToken
        );
        return UsageReport.Of(
            ClusterScope.Of(Viewer.Unrestricted, cluster)!,
            declared,
            facts,
            request,
            Viewer.Unrestricted
        );
    }

    private static void Print(CliConsole console, List<ClusterUsage> report, string format, bool listsAllTopics)
    {
        if (format == "table")
            console.Write(
                report.SelectMany(usage => ReportOutput.Tables(usage, listsAllTopics).Prepend(StyledLine.Empty)).Skip(1)
            );
        else if (format == "csv")
            console.WriteData(listsAllTopics ? ReportOutput.TopicsAsCsv(report) : ReportOutput.TeamsAsCsv(report));
        else
            console.WriteDocument(format, new { clusters = report });

        foreach (var usage in report.Where(usage => usage.Problem is not null))
            console.Warn($"some values of {usage.Cluster} are unknown: {usage.Problem}");
    }
}
