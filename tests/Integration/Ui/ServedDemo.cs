using System.Text.RegularExpressions;
using GitOpsKafka.Tests.Support.Consoles;
using LibGit2Sharp;

namespace GitOpsKafka.Tests.Integration.Ui;

/// <summary>One process of <c>gitopskafka demo --serve</c>, and one browser that the tests share.</summary>
public sealed class ServedDemo : IAsyncLifetime, IDisposable
{
    private readonly TempFolder _folder = new("demo");
    private ChildProcess _demo = null!;
    private ConsoleBrowser? _browser;

    /// <summary>What the demo has printed up to and including its instructions.</summary>
    public string Output { get; private set; } = "";

    public async Task InitializeAsync()
    {
        _demo = ChildProcess.Start(
            "demo",
            "dotnet",
            [Checkout.GetProgramPath("cli"), "demo", "--serve", "--port", "0"],
            _folder.File("demo.log")
        );
        await _demo.WaitUntilAsync(
            async token =>
            {
                Output = File.Exists(_demo.LogFile) ? await File.ReadAllTextAsync(_demo.LogFile, token) : "";
                return Output.Contains("git commit", StringComparison.Ordinal);
            },
            TimeSpan.FromMinutes(3),
            CancellationToken.None
        );
    }

    /// <summary>Returns the word that follows a text in the output.</summary>
    public string Printed(string prefix) => Regex.Match(Output, $@"{Regex.Escape(prefix)}(\S+)").Groups[1].Value;

    /// <summary>Commits a file to the demo's repository as its instructions describe, and returns the SHA.</summary>
    public string Commit(string path, string text, string message, string author)
    {
        using var repository = new Repository(Printed("Commit to "));
        File.WriteAllText(Path.Combine(repository.Info.WorkingDirectory, path), text);
        LibGit2Sharp.Commands.Stage(repository, path);
        var signature = new Signature(author, "user@example.com", TimeProvider.System.GetUtcNow());
        return repository.Commit(message, signature, signature).Sha;
    }

    public async Task DisposeAsync()
    {
        if (_browser is not null)
            await _browser.DisposeAsync();
        await using (_demo)
        {
            Assert.True(await _demo.StopAsync(TimeSpan.FromSeconds(30), CancellationToken.None), _demo.ReadLogTail());
            Assert.True(_demo.ExitCode == 0, _demo.ReadLogTail());
        }
    }

    public void Dispose() => _folder.Dispose();

    /// <summary>Returns the browser, or skips the test if Chromium is not available.</summary>
    internal async Task<ConsoleBrowser> BrowserAsync()
    {
        Skip.If(TestDependencies.Current.ChromiumSkipReason is not null, TestDependencies.Current.ChromiumSkipReason);
        return _browser ??= await ConsoleBrowser.StartAsync(new Uri(Printed("Open the console: ")));
    }
}
