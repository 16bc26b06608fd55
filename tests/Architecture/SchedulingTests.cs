using System.Text.RegularExpressions;
using Microsoft.Extensions.Hosting;

namespace GitOpsKafka.Tests.Architecture;

/// <summary>Enforces that only the work queue schedules the background work of the controllers.</summary>
public sealed partial class SchedulingTests
{
    private static readonly string[] Exceptions =
    [
        // Probes overlap and measure time. CanaryLoop starts and stops them when the queue tells it to.
        "Clusters/Canary/CanaryLoop.cs",
        "Clusters/Canary/CanaryProbe.cs",
        "Clusters/Canary/CanaryProber.cs",
        // These wait for a limited time within one step or one scan.
        "Clusters/Certificates/CertificateReconciler.cs",
        "Clusters/Operations/ClusterOperations.cs",
        "Deletions/WriteGate.cs",
        "Topics/StorageBudgetGuard.cs",
        "Undeclared/UndeclaredChangeScanner.cs",
        "Users/Rotations/BrokerPropagation.cs",
        // The runner waits between the steps of a change.
        "Runner/Waiting/ProgressDeadlineFactory.cs",
        // These run once when the worker starts.
        "Deletions/DeletionCheck.cs",
        "Runner/KindControllerCheck.cs",
    ];

    [Fact]
    public void No_kind_schedules_its_own_work()
    {
        var root = Path.Combine(Checkout.Root, "worker");
        var found =
            from file in Directory.GetFiles(root, "*.cs", SearchOption.AllDirectories)
            let parts = Path.GetRelativePath(root, file).Split(Path.DirectorySeparatorChar)
            where parts[0] is not ("bin" or "obj" or "Scheduling") && !WorkerHost.Folders.Contains(parts[0])
            where Scheduling().IsMatch(File.ReadAllText(file))
            select string.Join('/', parts);

        Assert.Equal(Exceptions.Order(StringComparer.Ordinal), found.Order(StringComparer.Ordinal));
    }

    [GeneratedRegex(
        @"Task\.(Delay|Run)\(|Timer\(|new (Thread|ConcurrentTasks)\("
            + @"|BackgroundService|IHostedService|WaitFor\w*ChangeAsync",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex Scheduling();
}
