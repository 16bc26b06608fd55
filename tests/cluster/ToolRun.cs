using System.Diagnostics;
using System.Globalization;

namespace GitOpsKafka.TestCluster;

/// <summary>The result of a finished run of a command-line tool. Immutable.</summary>
/// <param name="CommandLine">The program's name and its arguments, for messages.</param>
/// <param name="ExitCode">The exit code, which is 0 for success.</param>
/// <param name="Output">The unmodified standard output.</param>
/// <param name="Error">The unmodified standard error.</param>
/// <param name="Duration">The time from start to exit.</param>
public sealed record ToolRun(string CommandLine, int ExitCode, string Output, string Error, TimeSpan Duration)
{
    /// <summary>
    /// Trades memory for CPU: a Go program collects garbage a quarter as often. See https://go.dev/doc/gc-guide#GOGC.
    /// </summary>
    public static IReadOnlyDictionary<string, string?> GoEnvironment { get; } =
        new Dictionary<string, string?>(StringComparer.Ordinal) { ["GOGC"] = "400" };

    /// <summary>
    /// Runs a program to completion. The kernel kills it if the test host dies, and cancellation kills it and its
    /// children. A null value in <paramref name="environment"/> removes the inherited variable.
    /// </summary>
    public static async Task<ToolRun> RunAsync(
        string program,
        IEnumerable<string> arguments,
        CancellationToken cancellationToken,
        IReadOnlyDictionary<string, string?>? environment = null,
        string? folder = null,
        string? input = null
    )
    {
        var info = new ProcessStartInfo("setpriv", ["--pdeathsig", "KILL", "--", program, .. arguments])
        {
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            WorkingDirectory = folder ?? "",
        };
        foreach (var (key, value) in environment ?? new Dictionary<string, string?>(StringComparer.Ordinal))
        {
            info.Environment[key] = value;
        }

        var started = Stopwatch.GetTimestamp();
        using var process = ChildProcessStarter.Start(info);
        try
        {
            var output = process.StandardOutput.ReadToEndAsync(cancellationToken);
            var error = process.StandardError.ReadToEndAsync(cancellationToken);
            await WriteInputAsync(process, input);
            await process.WaitForExitAsync(cancellationToken);
            var commandLine = $"{Path.GetFileName(program)} {string.Join(' ', arguments)}";
            return new ToolRun(
                commandLine,
                process.ExitCode,
                await output,
                await error,
                Stopwatch.GetElapsedTime(started)
            );
        }
        catch (OperationCanceledException)
        {
            process.Kill(entireProcessTree: true);
            throw;
        }
    }

    /// <summary>Returns this run if it succeeded.</summary>
    /// <exception cref="ChildProcessException">The exit code is not 0. The message includes both outputs.</exception>
    public ToolRun EnsureSuccess() =>
        ExitCode == 0
            ? this
            : throw new ChildProcessException(
                string.Create(CultureInfo.InvariantCulture, $"{CommandLine}: exit code {ExitCode}\n{Error}\n{Output}")
            );

    private static async Task WriteInputAsync(Process process, string? input)
    {
        try
        {
            await process.StandardInput.WriteAsync(input);
            process.StandardInput.Close();
        }
        catch (IOException)
        {
            // The process exited without reading its input. The exit code shows whether it failed.
        }
    }
}
