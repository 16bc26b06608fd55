using System.Text.RegularExpressions;
using LibGit2Sharp;

namespace GitOpsKafka.Tests.Integration.Trial;

/// <summary>A user's folder, and one process of <c>demo --serve --repository</c> that tracks it.</summary>
internal sealed class TrialDemo : IAsyncDisposable
{
    private static readonly TimeSpan Deadline = TimeSpan.FromMinutes(3);

    private readonly TempFolder _folder = new("trial");
    private ChildProcess? _process;
    private string _output = "";

    public string Root => _folder.CreateFolder("platform");

    public DemoKubectl Kubectl => new(Printed("KUBECONFIG="), _folder.File("kubectl"));

    public string Printed(string prefix) => Regex.Match(_output, $@"{Regex.Escape(prefix)}(\S+)").Groups[1].Value;

    public void Write(string path, string text) => File.WriteAllText(Path.Combine(Root, path), text);

    /// <summary>Commits all files, and returns the SHA.</summary>
    public string Commit()
    {
        using var repository = new Repository(Repository.IsValid(Root) ? Root : Repository.Init(Root));
        LibGit2Sharp.Commands.Stage(repository, "*");
        var author = new Signature("Ada", "ada@example.com", TimeProvider.System.GetUtcNow());
        return repository.Commit("Change the platform", author, author).Sha;
    }

    /// <summary>Returns each file and folder, including those of Git, with the time of its last write.</summary>
    public List<string> ListEntries() =>
        [
            .. new DirectoryInfo(Root)
                .EnumerateFileSystemInfos("*", SearchOption.AllDirectories)
                .Select(entry => $"{entry.FullName} {entry.LastWriteTimeUtc.Ticks}")
                .Order(StringComparer.Ordinal),
        ];

    public Task StartAsync()
    {
        string[] arguments = [Checkout.GetProgramPath("cli"), "demo", "--serve", "--port", "0", "--repository", Root];
        _process = ChildProcess.Start("demo", "dotnet", arguments, _folder.File("demo.log"));
        return WaitForAsync("(?s)This is a simulation.*audit follow");
    }

    /// <summary>Waits until the demo's output matches a regular expression.</summary>
    public Task WaitForAsync(string pattern)
    {
        var process = _process!;
        return process.WaitUntilAsync(
            async token =>
            {
                _output = File.Exists(process.LogFile) ? await File.ReadAllTextAsync(process.LogFile, token) : "";
                return Regex.IsMatch(_output, pattern);
            },
            Deadline,
            CancellationToken.None
        );
    }

    /// <summary>Runs the CLI in the user's folder, with only the kubeconfig that the demo has printed.</summary>
    public async Task<ToolRun> CliAsync(string commandLine)
    {
        var environment = new Dictionary<string, string?>(StringComparer.Ordinal)
        {
            ["KUBECONFIG"] = _process is null ? "/dev/null" : Printed("KUBECONFIG="),
            ["GITOPSKAFKA_BOOTSTRAP_SERVERS"] = null,
        };
        using var timeout = new CancellationTokenSource(Deadline);
        string[] arguments = [Checkout.GetProgramPath("cli"), .. commandLine.Split(' ')];
        return await ToolRun.RunAsync("dotnet", arguments, timeout.Token, environment, Root);
    }

    public async Task StopAsync()
    {
        var process = _process!;
        Assert.True(await process.StopAsync(Deadline, CancellationToken.None), process.ReadLogTail());
        Assert.True(process.ExitCode == 0, process.ReadLogTail());
    }

    public async ValueTask DisposeAsync()
    {
        if (_process is not null)
            await _process.DisposeAsync();
        _folder.Dispose();
    }
}
