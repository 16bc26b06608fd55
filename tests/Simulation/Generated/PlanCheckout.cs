using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Commands;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Cli.Plans;
using GitOpsKafka.Tests.Support.Generated.Model;
using LibGit2Sharp;

namespace GitOpsKafka.Tests.Simulation.Generated;

/// <summary>Runs <c>plan</c> without <c>--with-kafka</c> on a temporary checkout.</summary>
internal static class PlanCheckout
{
    public static Task<PreviewedPlan?> PlanLiveAsync(
        ImmutableSortedDictionary<string, string> files,
        IKubernetesApi kubernetes
    ) => PlanAsync(CliReports.CreateCheckout(files), kubernetes);

    public static Task<PreviewedPlan?> PlanAgainstBaseAsync(
        ImmutableSortedDictionary<string, string> committed,
        ImmutableSortedDictionary<string, string> files
    )
    {
        var checkout = CliReports.CreateCheckout(files);
        using (var repository = new Repository(Repository.Init(checkout)))
        {
            var objects = repository.ObjectDatabase;
            var tree = new TreeDefinition();
            foreach (var (path, text) in committed)
            {
                using var content = new MemoryStream(Encoding.UTF8.GetBytes(text));
                tree.Add(path, objects.CreateBlob(content), Mode.NonExecutableFile);
            }

            var ada = new Signature("Ada", "ada@example.org", TimeProvider.System.GetUtcNow());
            var commit = objects.CreateCommit(ada, ada, "The base", objects.CreateTree(tree), [], false);
            repository.Refs.Add(repository.Refs.Head.TargetIdentifier, commit.Id);
        }

        return PlanAsync(checkout, kubernetes: null);
    }

    private static async Task<PreviewedPlan?> PlanAsync(string checkout, IKubernetesApi? kubernetes)
    {
        var services = new CliServices
        {
            Console = new CliConsole(TextWriter.Null, TextWriter.Null),
            OpenInput = () => Stream.Null,
            WorkingDirectory = checkout,
            Environment = _ => null,
            Time = TimeProvider.System,
            Kubernetes = _ => new KubernetesAccess(kubernetes ?? throw Contacted("Kubernetes"), () => "default"),
            Kafka = (_, _) => throw Contacted("Kafka"),
            Connects = (_, _) => throw Contacted("Kafka Connect"),
            AuditLog = _ => throw Contacted("the audit log"),
        };
        var request = new PlanRequest(
            ["."],
            Revision: null,
            Namespace: null,
            Source: "platform",
            WithKafka: false,
            new Dictionary<string, string>(),
            Prune: null,
            new KubernetesTarget(null, null),
            "name"
        )
        {
            Base = kubernetes is null ? "HEAD" : null,
        };
        try
        {
            return await new PlanPreviewer(services, request).PreviewAsync(CancellationToken.None);
        }
        finally
        {
            // Git creates its object files as read-only.
            foreach (var file in new DirectoryInfo(checkout).EnumerateFiles("*", SearchOption.AllDirectories))
                file.IsReadOnly = false;
            Directory.Delete(checkout, recursive: true);
        }
    }

    private static NotSupportedException Contacted(string server) => new($"the plan must not contact {server}");
}
