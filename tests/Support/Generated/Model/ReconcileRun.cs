using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Operations;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Queries.Sources;

namespace GitOpsKafka.Tests.Support.Generated.Model;

/// <summary>The result of a <c>reconcile --wait</c> that started right after a push. Immutable.</summary>
/// <param name="Code">The exit code; null if the command was still waiting when it was stopped.</param>
/// <param name="AtSuccess">The servers at the moment of the exit code 0; otherwise null.</param>
internal sealed record ReconcileRun(int? Code, string Output, PlatformSnapshot? AtSuccess)
{
    /// <summary>The command polls less often than for a user, because each poll costs real time.</summary>
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(2);

    public static async Task<ReconcileRun> RunAsync(
        IGeneratedPlatform platform,
        IKubernetesApi kubernetes,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        using var output = new StringWriter();
        var services = new CliServices
        {
            Console = new CliConsole(output, output),
            OpenInput = () => Stream.Null,
            WorkingDirectory = ".",
            Environment = _ => null,
            Time = time,
            Kubernetes = _ => throw new NotSupportedException("the handler has its own client"),
            Kafka = (_, _) => throw new NotSupportedException("the command does not read Kafka"),
            AuditLog = _ => throw new NotSupportedException("the command does not read the audit log"),
        };
        var handler = new ReconcileHandler(services, kubernetes, "text") { PollInterval = PollInterval };
        var locator = new ResourceLocator(kubernetes);
        try
        {
            // The reconciler starts with the first push.
            LiveResource? source;
            while ((source = await locator.FindOwnRepositoryAsync("gitopskafka", cancellationToken)) is null)
                await Task.Delay(PollInterval, time, cancellationToken);
            var code = await handler.RunAsync(source, waitsForChanges: true, TimeSpan.FromDays(1), cancellationToken);
            return new ReconcileRun(code, output.ToString(), code == 0 ? await platform.SnapshotAsync() : null);
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            return new ReconcileRun(null, output.ToString(), null);
        }
    }
}
