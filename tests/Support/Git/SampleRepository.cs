using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Reconciler;
using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Reconciler.Git.History;
using LibGit2Sharp;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Support.Git;

/// <summary>
/// A Git working tree that both the reconciler and the CLI can read. By default no tool is on the PATH.
/// </summary>
internal sealed class SampleRepository : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private GitDesiredSource? _source;

    public SampleRepository(string toolPath = "")
    {
        Root = _folder.Folder("platform");
        Repository.Init(Root);
        Options = new GitSourceOptions
        {
            Url = Root,
            CacheDirectory = _folder.Folder("cache"),
            ToolPath = toolPath,
        };
    }

    public string Root { get; }

    /// <summary>A folder next to the repository.</summary>
    public string Outside => _folder.Folder("outside");

    /// <summary>The reconciler's options. Change them before the first read.</summary>
    public GitSourceOptions Options { get; }

    public static string Topic(string name, int partitions = 3, string? @namespace = "streaming") =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata: {name: {{name}}{{(@namespace is null ? "" : $", namespace: {@namespace}")}}}
            spec:
              clusterRef: {name: main}
              partitions: {{partitions}}
              replicationFactor: 3

            """;

    /// <summary>Returns the keys of a revision that must be usable, without their kinds.</summary>
    public static string[] Names(Revision revision)
    {
        Assert.Empty(revision.Errors);
        return [.. revision.Resources.Keys.Select(key => $"{key.Namespace}/{key.Name}")];
    }

    public SampleRepository Write(string path, string text) => Write(path, Encoding.UTF8.GetBytes(text));

    public SampleRepository Write(string path, byte[] content)
    {
        File.WriteAllBytes(CreateParentFolder(path), content);
        return this;
    }

    public string Read(string path) => File.ReadAllText(Path.Combine(Root, path));

    public SampleRepository Link(string path, string target)
    {
        File.CreateSymbolicLink(CreateParentFolder(path), target);
        return this;
    }

    public SampleRepository Chart(string folder, string template, string extraFields = "") =>
        Write(
                $"{folder}/Chart.yaml",
                $"apiVersion: v2\nname: {Path.GetFileName(folder)}\nversion: 1.0.0\n{extraFields}"
            )
            .Write($"{folder}/values.yaml", "{}")
            .Write($"{folder}/templates/topics.yaml", template);

    /// <summary>Commits the working tree and reads it as the reconciler does.</summary>
    public Task<Revision> CommitAndReadAsync()
    {
        Commit();
        return PollAsync();
    }

    /// <summary>Commits all files without reading the commit, and returns its SHA.</summary>
    public string Commit()
    {
        using var repository = new Repository(Root);
        var author = new Signature("Ada", "ada@example.com", DateTimeOffset.UnixEpoch.AddYears(56));
        Commands.Stage(repository, "*");
        return repository
            .Commit("Change the platform", author, author, new CommitOptions { AllowEmptyCommit = true })
            .Sha;
    }

    /// <summary>Reads the branch again without a new commit.</summary>
    public Task<Revision> PollAsync()
    {
        _source ??= new GitDesiredSource(
            Microsoft.Extensions.Options.Options.Create(Options),
            ReconcilerServices.CreateReading(),
            new RevisionSequence(),
            TimeProvider.System,
            NullLogger<GitDesiredSource>.Instance
        );
        return _source.ReadAsync(CancellationToken.None);
    }

    /// <summary>
    /// Runs <c>validate</c> at the repository root. The returned text lists the problems, then the summary.
    /// </summary>
    public Task<(int Code, string Text)> ValidateAsync(params string[] arguments) =>
        RunAsync(["validate", .. arguments]);

    /// <summary>Runs a command of the CLI at the repository root. The text has both of its output streams.</summary>
    public async Task<(int Code, string Text)> RunAsync(params string[] arguments)
    {
        using var text = new StringWriter { NewLine = "\n" };
        var services = LiveServices.Create() with
        {
            Console = new CliConsole(text, text),
            WorkingDirectory = Root,
            Environment = name => name == "PATH" ? Options.ToolPath : null,
        };
        var code = await CommandRunner.InvokeAsync(arguments, services, CancellationToken.None);
        return (code, text.ToString());
    }

    /// <summary>Asserts that the reconciler and <c>validate</c> report the same single error, and returns it.</summary>
    public async Task<ManifestError> RejectedAsync()
    {
        var revision = await CommitAndReadAsync();
        var error = Assert.Single(revision.Errors);
        Assert.Empty(revision.Resources);
        var (code, text) = await ValidateAsync(Options.Path.Length == 0 ? "." : Options.Path);
        Assert.Equal(1, code);
        Assert.Contains($"{error.Message} [{error.RuleId}]", text, StringComparison.Ordinal);
        return error;
    }

    /// <summary>
    /// Asserts that the reconciler and <c>validate</c> accept the same number of resources, and returns their names.
    /// </summary>
    public async Task<string[]> AcceptedAsync()
    {
        var names = Names(await CommitAndReadAsync());
        var (code, text) = await ValidateAsync(Options.Path.Length == 0 ? "." : Options.Path);
        Assert.True(code == 0, text);
        Assert.Contains($", {names.Length} resource", text, StringComparison.Ordinal);
        return names;
    }

    public void Dispose()
    {
        _source?.Dispose();
        _folder.Dispose();
    }

    private string CreateParentFolder(string path)
    {
        var fullPath = Path.Combine(Root, path);
        Directory.CreateDirectory(Path.GetDirectoryName(fullPath)!);
        return fullPath;
    }
}
