using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Output;

namespace GitOpsKafka.Tests.Unit.Compatibility;

/// <summary>Runs <c>gitopskafka audit</c> in this process, with the real file and Kafka readers.</summary>
internal static class AuditCli
{
    /// <summary>Returns standard output, and fails unless the exit code is 0.</summary>
    public static Task<string> RunAsync(params string[] arguments) => RunAsync(ExitCode.Success, arguments);

    public static async Task<string> RunAsync(int expectedCode, params string[] arguments)
    {
        await using var output = new StringWriter { NewLine = "\n" };
        await using var error = new StringWriter { NewLine = "\n" };
        var services = LiveServices.Create() with { Console = new CliConsole(output, error) };

        var code = await CommandRunner.InvokeAsync(["audit", .. arguments], services, CancellationToken.None);

        Assert.True(code == expectedCode, $"exit code {code}: {output}{error}");
        return output.ToString();
    }
}
