using GitOpsKafka.Reconciler.Files;
using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Reconciler.Rendering;

namespace GitOpsKafka.Cli.Desired;

/// <summary>Configures how <c>validate</c> and <c>plan</c> read folders. Immutable.</summary>
/// <param name="Namespace">The namespace of manifests without one; null if each must name one.</param>
/// <param name="Helm">Its values files are relative to the working directory.</param>
internal sealed record ReadSettings(string? Namespace, HelmOptions Helm)
{
    public ManifestLimits Limits => CliLimits.Manifests(Namespace);

    /// <summary>Whether to list the manifests that skipped files hide, which only pruning needs.</summary>
    public bool ScansIgnored { get; init; }

    /// <summary>Reads folders of one repository with the reconciler's reader and its default limits.</summary>
    /// <param name="root">The full path of the repository root.</param>
    public ManifestInput Read(
        CliServices services,
        string root,
        IReadOnlyList<RepositoryEntry> folders,
        CancellationToken cancellationToken
    ) => Read(CreateReader(services, root, isOnDisk: folders[0] is DiskEntry), folders, cancellationToken);

    /// <summary>Returns a reader that parses and renders only what has changed since its previous read.</summary>
    public SourceReader CreateReader(CliServices services, string root, bool isOnDisk)
    {
        var reading = Reconciler.ReconcilerServices.CreateReading() with
        {
            TooLarge = isOnDisk ? (file, size) => ManifestFile.TooLarge(file, size, Limits) : null,
        };
        return new SourceReader(ToSourceOptions(services, root), reading);
    }

    public static ManifestInput Read(
        SourceReader reader,
        IEnumerable<RepositoryEntry> folders,
        CancellationToken cancellationToken
    )
    {
        var content = reader.Read(folders, isTrusted: true, cancellationToken);
        return new ManifestInput([.. content.Files], [.. content.Errors], [.. content.Warnings], [], IsWhole: true)
        {
            Renders = [.. content.Renders],
            Ignored = [.. content.Ignored],
        };
    }

    /// <param name="root">The full path of the repository root.</param>
    public GitSourceOptions ToSourceOptions(CliServices services, string root)
    {
        var valuesFiles = Helm.ValuesFileList.Select(file =>
            Path.GetRelativePath(root, services.FullPath(file)).Replace(Path.DirectorySeparatorChar, '/')
        );
        var options = new GitSourceOptions
        {
            DefaultNamespace = Namespace,
            ToolPath = services.Environment("PATH") ?? "",
            Helm = new HelmOptions
            {
                ValuesFiles = string.Join(',', valuesFiles),
                Values = Helm.Values,
                ReleaseName = Helm.ReleaseName,
                Namespace = Helm.Namespace,
            },
        };
        ApplyLimits(options, services);
        return options;
    }

    /// <summary>Reads the render limits from the environment variables that also configure the reconciler.</summary>
    private static void ApplyLimits(GitSourceOptions options, CliServices services)
    {
        if (services.Environment("Git__RenderTimeout") is { Length: > 0 } time)
        {
            options.RenderTimeout =
                GoDuration.TryParseSetting(time) is { } timeout && timeout > TimeSpan.Zero
                    ? timeout
                    : throw new CommandException($"Git__RenderTimeout={time}: {GoDuration.Hint}");
        }

        if (services.Environment("Git__MaxRenderMemoryBytes") is { Length: > 0 } memory)
        {
            options.MaxRenderMemoryBytes =
                long.TryParse(memory, out var bytes) && bytes > 0
                    ? bytes
                    : throw new CommandException($"Git__MaxRenderMemoryBytes={memory}: expected a number of bytes");
        }
    }
}
