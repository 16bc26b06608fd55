using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Install;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Core.Kinds.Sources;

namespace GitOpsKafka.Tests.Unit.Cli.Install;

/// <summary>Runs commands against a fake cluster, with a clock that skips every delay.</summary>
public abstract class InstallTestBase : IDisposable
{
    private protected const string Repository = "https://git.example.com/platform.git";

    private protected static readonly ObjectKey Worker = Component.Worker.KeyIn("gitopskafka");

    private protected static readonly ObjectKey Source = new(ResourceKinds.Sources, "gitopskafka", "platform");

    private readonly SkippingClock _clock = new();

    private protected CliHarness Harness { get; } = new();

    private protected InstallClusterFake Cluster { get; } = new();

    /// <summary>The time that the commands have waited so far.</summary>
    private protected TimeSpan Waited => _clock.GetElapsedTime(0);

    public void Dispose()
    {
        Harness.Dispose();
        GC.SuppressFinalize(this);
    }

    /// <param name="commandLine">The arguments, separated by spaces. <c>''</c> is an empty argument.</param>
    private protected async Task<CliResult> RunAsync(string commandLine)
    {
        using var output = new StringWriter { NewLine = "\n" };
        using var error = new StringWriter { NewLine = "\n" };
        var services = Harness.CreateServices(new CliConsole(output, error)) with
        {
            Time = _clock,
            Kubernetes = _ => new KubernetesAccess(Cluster, () => "default") { Diagnostics = Cluster },
        };
        string[] arguments = [.. commandLine.Split(' ').Select(word => word == "''" ? "" : word)];
        var code = await CommandRunner.InvokeAsync(arguments, services, CancellationToken.None);
        return new CliResult(code, output.ToString(), error.ToString());
    }

    private protected async Task<CliResult> SucceedAsync(string commandLine)
    {
        var result = await RunAsync(commandLine);
        Assert.True(result.Code == 0, $"{result.Output}{result.Error}");
        return result;
    }

    /// <summary>Asserts that a command fails with a message, and that it changes nothing.</summary>
    private protected async Task<CliResult> AssertRejectedAsync(string commandLine, string message)
    {
        Cluster.Writes.Clear();
        var result = await RunAsync(commandLine);
        Assert.Contains(message, result.Error, StringComparison.Ordinal);
        Assert.Equal(2, result.Code);
        Assert.Empty(Cluster.Writes);
        return result;
    }

    private protected static ObjectKey KeyOf(ResourceType type, string name) => new(type, "gitopskafka", name);

    private sealed class SkippingClock : TimeProvider
    {
        private long _ticks;

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => Interlocked.Read(ref _ticks);

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Interlocked.Add(ref _ticks, dueTime.Ticks);
            return base.CreateTimer(callback, state, TimeSpan.Zero, period);
        }
    }
}
