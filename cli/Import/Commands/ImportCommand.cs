using System.CommandLine;
using GitOpsKafka.Cli.Import.Writing;

namespace GitOpsKafka.Cli.Import.Commands;

/// <summary><c>gitopskafka import</c> writes manifests for something that already exists.</summary>
internal sealed class ImportCommand(Command command, CliServices services) : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "import",
        "Write manifests for an existing Kafka cluster. The command changes nothing in the cluster.",
        """
        # Import a cluster with the client properties that Kafka's tools use
        gitopskafka import kafka --bootstrap-servers kafka.example.com:9093 --command-config client.properties

        # Show what an import of one team's topics and users would write
        gitopskafka import kafka --bootstrap-servers kafka.example.com:9092 --include 'billing*' --dry-run
        """,
        """
        0  Everything was imported
        1  The files were written, but something was not imported or is gone, a manifest is invalid, or a file was kept
        2  Invalid usage, the source could not be read or has another cluster ID, or a file could not be written
        """
    );

    private readonly Argument<string> _directory = command.AddArgument(
        "DIRECTORY",
        "The directory for the manifests. It is created if it does not exist."
    );

    private readonly Option<string> _from = command.AddChoice("--from", "What to import.", "kafka", "strimzi");

    private readonly Option<string?> _namespace = command.AddNamespace("The namespace of the resources.");

    private readonly Option<bool> _overwrite = command.AddFlag(
        "--overwrite",
        "Replace existing files that have other content. By default, they are kept and listed."
    );

    private readonly Option<bool> _dryRun = command.AddFlag(
        "--dry-run",
        "Print what would change, and change nothing."
    );
    private readonly Option<string> _output = command.AddOutput("text", "json", "yaml");
    private readonly Dictionary<Option, IImportSource> _owners = AddSources(
        command,
        () => new KafkaSource(command, services),
        () => new StrimziSource(command, services)
    );

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        var source = SelectSource();
        var directory = _directory.Value;
        if (directory is "" or "-" || File.Exists(services.FullPath(directory)))
            throw new CommandException($"\"{directory}\" is not a directory; pass the directory for the manifests");
        var @namespace = _namespace.Value;
        if (@namespace is not null && !ResourceNames.IsValidLabel(@namespace))
            throw new CommandException(
                $"--namespace {@namespace}: must be at most 63 lowercase letters, digits and '-'"
            );

        var result = await source.ReadAsync(@namespace, cancellationToken);
        var namespaces = result.Manifests.Select(manifest => manifest.Namespace).Distinct(StringComparer.Ordinal);
        var onlyNamespace = namespaces.ToList() is [var only] ? only : null;
        var existing = ExistingManifests.Read(services.FullPath(directory), onlyNamespace);
        existing.MergeInto(result);
        if (StreamsTopics.Describe(result.Manifests) is { } note)
            result.Notes.Add(note);
        var files = ManifestRenderer.Render(result.Manifests);
        if (_overwrite.Value)
            existing.CheckCanOverwrite(files.Select(file => file.Path));
        var isDryRun = _dryRun.Value;
        var output = new OutputDirectory(services.FullPath(directory), _overwrite.Value, isDryRun);
        var report = ImportDocument.Of(result, files, await output.WriteAsync(files, cancellationToken), isDryRun);

        services.Console.WriteResult(_output.Value, report, () => ImportLines.Of(report, directory));
        return report.Complete ? ExitCode.Success : ExitCode.Findings;
    }

    /// <summary>Returns the source that has added each option.</summary>
    private static Dictionary<Option, IImportSource> AddSources(Command command, params Func<IImportSource>[] sources)
    {
        var owners = new Dictionary<Option, IImportSource>();
        foreach (var create in sources)
        {
            var count = command.Options.Count;
            var source = create();
            foreach (var option in command.Options.Skip(count))
                owners[option] = source;
        }

        return owners;
    }

    private IImportSource SelectSource()
    {
        var selected = _owners.Values.First(source => source.Name == _from.Value);
        foreach (var (option, owner) in _owners)
        {
            if (owner != selected && option.IsSet)
                throw new CommandException($"{option.Name} can be used only with --from {owner.Name}");
        }

        return selected;
    }
}
