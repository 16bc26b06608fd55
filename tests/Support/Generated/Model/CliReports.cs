using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Commands;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Cli.Plans;
using GitOpsKafka.Queries;
using GitOpsKafka.Queries.Diagnosis;

namespace GitOpsKafka.Tests.Support.Generated.Model;

/// <summary>Runs the code of <c>plan --with-kafka</c> and <c>status -A</c> on the clients of a platform.</summary>
internal static class CliReports
{
    /// <summary>
    /// Plans a checkout of the source <c>platform</c>. The plan is not printed, because that would open the store of a
    /// restore.
    /// </summary>
    /// <param name="kubernetes">The command disposes of each client that is disposable.</param>
    public static async Task<PlanPreview> PlanAsync(
        ImmutableSortedDictionary<string, string> files,
        Func<IKubernetesApi> kubernetes,
        Func<IKafkaAdminProvider> kafka,
        Func<IConnectApiProvider> connects,
        TimeProvider time
    )
    {
        using var errors = new StringWriter();
        var checkout = CreateCheckout(files);
        var services = new CliServices
        {
            Console = new CliConsole(TextWriter.Null, errors),
            OpenInput = () => Stream.Null,
            WorkingDirectory = checkout,
            Environment = _ => null,
            Time = time,
            Kubernetes = _ => new KubernetesAccess(kubernetes(), () => "default"),
            Kafka = (_, _) => kafka(),
            Connects = (_, _) => connects(),
            AuditLog = _ => throw new NotSupportedException("a plan does not read the audit log"),
        };
        var request = new PlanRequest(
            ["."],
            Revision: null,
            Namespace: null,
            Source: "platform",
            WithKafka: true,
            new Dictionary<string, string>(),
            Prune: null,
            new KubernetesTarget(null, null),
            "name"
        );
        try
        {
            return await new PlanPreviewer(services, request).PreviewAsync(CancellationToken.None) is { } preview
                ? Summarize(preview.Plan, preview.Notices)
                : new PlanPreview(
                    new Plan("", []),
                    [.. errors.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries)],
                    Hazard.NameOf(RiskClass.Safe)
                );
        }
        finally
        {
            Directory.Delete(checkout, recursive: true);
        }
    }

    /// <summary>Returns each finding that is not a note or advice, as <c>KEY REASON: MESSAGE. REMEDY</c>.</summary>
    public static async Task<ImmutableArray<string>> FindProblemsAsync(IKubernetesApi kubernetes, TimeProvider time) =>
        [
            .. from finding in await new ResourceDiagnoser(kubernetes, time).DiagnoseAllAsync(
                null,
                CancellationToken.None
            )
            where
                finding.Level != StatusLevel.Neutral
                && finding.Reason != "DiskFillingUp"
                && !Enum.GetNames<AutomationFeature>()
                    .Any(feature => finding.Reason.StartsWith(feature, StringComparison.Ordinal))
            select $"{finding.Resource} {finding.Reason}: {finding.Message}. {finding.Remedy}".TrimEnd(),
        ];

    private static PlanPreview Summarize(Plan plan, PlanNotices notices) =>
        new(
            plan,
            [.. notices.Denials, .. notices.Rejections.Select(rejection => rejection.Text)],
            Hazard.NameOf(plan.Changes.Select(change => change.Risk).DefaultIfEmpty().Max())
        )
        {
            Warnings = [.. notices.Warnings],
            Unchecked = [.. notices.Unknown, .. notices.Unchecked],
            ServerRejections =
            [
                .. notices
                    .Rejections.Where(rejection => rejection.Server != "the worker")
                    .Select(rejection => rejection.Text),
            ],
            FollowUps = [.. notices.FollowUps],
        };

    /// <summary>Writes synchronously, because asynchronous file access would leave the simulation's thread.</summary>
    public static string CreateCheckout(ImmutableSortedDictionary<string, string> files)
    {
        var folder = Directory.CreateTempSubdirectory("gitopskafka-plan-").FullName;
        foreach (var (name, content) in files)
        {
            var path = Path.Join(folder, name);
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            File.WriteAllText(path, content);
        }

        return folder;
    }
}
