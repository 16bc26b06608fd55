namespace GitOpsKafka.TestCluster;

/// <summary>Runs the real git without the system or user configuration. Immutable.</summary>
internal sealed class GitCommand(string program, string home, string caFile)
{
    /// <summary>The environment variables that isolate git from this machine's configuration.</summary>
    public IReadOnlyDictionary<string, string?> Environment { get; } =
        new Dictionary<string, string?>(StringComparer.Ordinal)
        {
            ["GIT_CONFIG_GLOBAL"] = "/dev/null",
            ["GIT_CONFIG_NOSYSTEM"] = "1",
            ["GIT_TERMINAL_PROMPT"] = "0",
            ["GIT_SSL_CAINFO"] = caFile,
            ["SSL_CERT_FILE"] = null,
            ["SSL_CERT_DIR"] = null,
            ["GIT_DIR"] = null,
            ["GIT_WORK_TREE"] = null,
            ["GIT_INDEX_FILE"] = null,
            ["NO_PROXY"] = "127.0.0.1,localhost",
            ["no_proxy"] = "127.0.0.1,localhost",
            ["HOME"] = home,
        };

    /// <summary>Runs git in a folder and returns its trimmed output.</summary>
    /// <exception cref="ChildProcessException">git failed.</exception>
    public async Task<string> RunAsync(
        string folder,
        IReadOnlyDictionary<string, string?>? environment,
        CancellationToken cancellationToken,
        params IEnumerable<string> arguments
    )
    {
        var variables = new Dictionary<string, string?>(Environment, StringComparer.Ordinal);
        foreach (var (key, value) in environment ?? new Dictionary<string, string?>(StringComparer.Ordinal))
        {
            variables[key] = value;
        }

        return (await ToolRun.RunAsync(program, arguments, cancellationToken, variables, folder))
            .EnsureSuccess()
            .Output.Trim();
    }
}
