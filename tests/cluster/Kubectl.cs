namespace GitOpsKafka.TestCluster;

/// <summary>Runs the real kubectl with one kubeconfig. Immutable and thread-safe.</summary>
/// <param name="program">The path of kubectl.</param>
/// <param name="kubeconfigPath">The path of the kubeconfig.</param>
/// <param name="cacheFolder">
/// The discovery cache. Each cluster needs its own, because later clusters reuse ports.
/// </param>
public sealed class Kubectl(string program, string kubeconfigPath, string cacheFolder)
{
    /// <summary>The path of the kubeconfig.</summary>
    public string KubeconfigPath => kubeconfigPath;

    /// <summary>Runs kubectl to completion. A nonzero exit code does not throw.</summary>
    public Task<ToolRun> RunAsync(CancellationToken cancellationToken, params IEnumerable<string> arguments) =>
        RunAsync(input: null, cancellationToken, arguments);

    /// <summary>Runs kubectl with <paramref name="input"/> as standard input (<c>-f -</c>).</summary>
    public Task<ToolRun> RunAsync(
        string? input,
        CancellationToken cancellationToken,
        params IEnumerable<string> arguments
    ) =>
        ToolRun.RunAsync(
            program,
            [$"--kubeconfig={kubeconfigPath}", $"--cache-dir={cacheFolder}", .. arguments],
            cancellationToken,
            ToolRun.GoEnvironment,
            input: input
        );

    /// <summary>Applies YAML text with server-side apply.</summary>
    public Task<ToolRun> ApplyAsync(string yaml, CancellationToken cancellationToken) =>
        RunAsync(yaml, cancellationToken, "apply", "--server-side", "-f", "-");

    /// <summary>Runs a command that must succeed and returns its trimmed standard output.</summary>
    /// <exception cref="ChildProcessException">kubectl failed.</exception>
    public async Task<string> GetAsync(CancellationToken cancellationToken, params IEnumerable<string> arguments) =>
        (await RunAsync(cancellationToken, arguments)).EnsureSuccess().Output.Trim();

    /// <summary>
    /// Waits until all CRDs are established. kubectl can fail immediately for a CRD that has no conditions yet, so
    /// the command is retried.
    /// </summary>
    /// <exception cref="ChildProcessException">The CRDs were not established within a minute.</exception>
    public async Task WaitForCrdsAsync(CancellationToken cancellationToken)
    {
        for (var deadline = DateTimeOffset.UtcNow + TimeSpan.FromMinutes(1); ; )
        {
            var run = await RunAsync(
                cancellationToken,
                "wait",
                "--for=condition=Established",
                "crd",
                "--all",
                "--timeout=60s"
            );
            if (run.ExitCode == 0 || DateTimeOffset.UtcNow > deadline)
            {
                run.EnsureSuccess();
                return;
            }

            await Task.Delay(TimeSpan.FromMilliseconds(200), cancellationToken);
        }
    }
}
