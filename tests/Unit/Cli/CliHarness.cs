using GitOpsKafka.Backup.Storage;
using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Core.BackupProtocol;
using LibGit2Sharp;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>Runs CLI commands in process, with a temporary folder and fakes for all external systems.</summary>
internal sealed class CliHarness : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("gitopskafka-cli-");

    public KubernetesFake Kubernetes { get; } = new();

    public KafkaFake Kafka { get; } = new();

    /// <summary>The cluster that <c>import</c> reads. By default, no command may do that.</summary>
    public IKafkaAdmin? UnmanagedKafka { get; set; }

    /// <summary>Opens the store of a backup. By default, no command may do that.</summary>
    public Func<StorageLocation, TimeProvider, IObjectStore> ObjectStore { get; set; } =
        (_, _) => throw Unexpected.Call();

    /// <summary>The records in the event topic.</summary>
    public List<AuditLogRecord> AuditLog { get; } = [];

    public Dictionary<string, string> Environment { get; } = new() { ["GITOPSKAFKA_BOOTSTRAP_SERVERS"] = "kafka:9092" };

    public string Input { get; set; } = "";

    public string Folder => _folder.FullName;

    /// <summary>The working directory of commands, relative to <see cref="Folder"/>.</summary>
    public string WorkingSubfolder { get; set; } = "";

    public FakeTimeProvider Time { get; } = new(new DateTimeOffset(2026, 3, 1, 15, 0, 0, TimeSpan.Zero));

    public CliHarness Write(string path, string text)
    {
        var fullPath = Path.Combine(Folder, path);
        Directory.CreateDirectory(Path.GetDirectoryName(fullPath)!);
        File.WriteAllText(fullPath, text);
        return this;
    }

    /// <summary>
    /// Commits the whole folder to a repository whose origin is <c>https://git.example.org/streaming/platform.git</c>.
    /// </summary>
    public void Commit(string message)
    {
        using var repository = new Repository(Repository.Init(Folder));
        if (repository.Network.Remotes["origin"] is null)
            repository.Network.Remotes.Add("origin", "https://ada:hunter2@git.example.org/streaming/platform.git");
        var ada = new Signature("Ada", "ada@example.org", Time.GetUtcNow());
        Commands.Stage(repository, "*");
        repository.Commit(message, ada, ada);
    }

    public string Read(string path) => File.ReadAllText(Path.Combine(Folder, path));

    public Task<CliResult> RunAsync(params string[] args) => RunAsync(CancellationToken.None, args);

    public async Task<CliResult> RunAsync(CancellationToken cancellationToken, params string[] args)
    {
        using var output = new StringWriter { NewLine = "\n" };
        using var error = new StringWriter { NewLine = "\n" };
        var code = await CommandRunner.InvokeAsync(
            args,
            CreateServices(new CliConsole(output, error)),
            cancellationToken
        );
        return new CliResult(code, output.ToString(), error.ToString());
    }

    public void Dispose()
    {
        // Git creates its object files as read-only.
        foreach (
            var file in _folder
                .EnumerateFiles("*", SearchOption.AllDirectories)
                .Where(file => file.LinkTarget is null && file.IsReadOnly)
        )
            file.IsReadOnly = false;
        _folder.Delete(recursive: true);
    }

    public CliServices CreateServices(CliConsole console) =>
        new()
        {
            Console = console,
            OpenInput = () => new MemoryStream(System.Text.Encoding.UTF8.GetBytes(Input)),
            WorkingDirectory = Path.Combine(Folder, WorkingSubfolder),
            Environment = name => Environment.GetValueOrDefault(name),
            VariableNames = () => Environment.Keys,
            Time = Time,
            Kubernetes = _ => new KubernetesAccess(Kubernetes, () => "streaming"),
            Kafka = (_, _) => Kafka,
            UnmanagedKafka = (_, _) => UnmanagedKafka ?? throw Unexpected.Call(),
            ObjectStore = ObjectStore,
            AuditLog = _ => new AuditLogSourceFake(AuditLog),
        };
}

/// <summary>The result of a command.</summary>
/// <param name="Code">The exit code.</param>
internal sealed record CliResult(int Code, string Output, string Error);
