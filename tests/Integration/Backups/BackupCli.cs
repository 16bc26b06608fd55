using System.Diagnostics;
using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Output;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>Runs a subcommand of <c>gitopskafka backup</c> in the test's process.</summary>
internal static class BackupCli
{
    public static async Task<ToolRun> RunAsync(params string[] arguments)
    {
        using var output = new StringWriter();
        using var error = new StringWriter();
        var services = LiveServices.Create() with { Console = new CliConsole(output, error) };
        var started = Stopwatch.GetTimestamp();
        var code = await CommandRunner.InvokeAsync(["backup", .. arguments], services, default);
        return new ToolRun(
            string.Join(' ', arguments),
            code,
            $"{output}",
            $"{error}",
            Stopwatch.GetElapsedTime(started)
        );
    }
}
