using System.CommandLine;
using System.Text.RegularExpressions;
using GitOpsKafka.Cli.Desired;
using GitOpsKafka.Cli.Import.Strimzi;
using GitOpsKafka.Cli.Import.Strimzi.Input;
using GitOpsKafka.Cli.Observed;

namespace GitOpsKafka.Cli.Import.Commands;

/// <summary><c>import --from strimzi</c> converts Strimzi's resources from files or a Kubernetes cluster.</summary>
internal sealed partial class StrimziSource(Command command, CliServices services) : IImportSource
{
    private const string NewTarget = "new";
    private const string ExternalTarget = "external";

    private readonly Option<string[]> _files = command.AddOption<string[]>(
        "--file",
        "With --from strimzi: a file or directory to convert, or - for standard input. Can be repeated. If "
            + "omitted, the resources are read from the Kubernetes cluster.",
        "PATH",
        "-f"
    );

    private readonly Option<string> _target = command.AddChoice(
        "--target",
        "With --from strimzi: new describes new clusters to migrate to, and external references the clusters that "
            + "Strimzi continues to run.",
        NewTarget,
        ExternalTarget
    );

    private readonly Option<string> _nameSuffix = command
        .AddOption<string>(
            "--name-suffix",
            "With --target new: the suffix for the names and hosts of the new clusters, so that they can run next to "
                + "Strimzi's. Set it to \"\" only for another Kubernetes cluster.",
            "SUFFIX"
        )
        .WithDefault("-new");

    private readonly Option<string> _pluginImage = command.AddOption<string>(
        "--plugin-image",
        "With --target new: an image with Strimzi's OAuth libraries in /plugins/strimzi-oauth, and its metrics "
            + "reporter in /plugins/strimzi-metrics. The settings that need them are then kept.",
        "IMAGE"
    );

    private readonly Option<bool> _allNamespaces = command.AddAllNamespaces();
    private readonly HelmFlags _helm = new(command);
    private readonly KubernetesOptions _kubernetes = new(command, services);

    public string Name => "strimzi";

    public async Task<ImportResult> ReadAsync(string? @namespace, CancellationToken cancellationToken)
    {
        var options = ReadOptions();
        if (_files.Value is not { Length: > 0 } paths)
            return StrimziConverter.Convert(await ReadClusterAsync(@namespace, cancellationToken), options);

        var documents = await ReadFilesAsync(paths, @namespace, cancellationToken);
        try
        {
            if (!documents.Resources.Exists(resource => resource.IsStrimzi))
                throw new CommandException(
                    $"the input has no resources of the API group {StrimziResource.Group}; check --file, or the "
                        + "command that writes to standard input"
                );
            var result = StrimziConverter.Convert(documents.Resources, options);
            result.Omissions.InsertRange(0, documents.Omissions);
            return result;
        }
        catch (CommandException)
        {
            // No report is printed, and a part that was not read is often the cause.
            documents.Omissions.ForEach(omission => services.Console.Warn($"{omission.Subject}: {omission.Reason}"));
            throw;
        }
    }

    private ConversionOptions ReadOptions()
    {
        var isExternal = _target.Value == ExternalTarget;
        foreach (var option in (Option[])[_nameSuffix, _pluginImage])
        {
            if (isExternal && option.IsSet)
                throw new CommandException($"{option.Name} can be used only with --target new");
        }

        var suffix = _nameSuffix.Value;
        return ValidSuffix().IsMatch(suffix)
            ? new ConversionOptions(isExternal ? ConversionTarget.External : ConversionTarget.New, suffix)
            {
                PluginImage = _pluginImage.Value,
            }
            : throw new CommandException(
                $"--name-suffix {suffix}: must consist of lowercase letters, digits and '-', and must not end with '-'"
            );
    }

    private Task<StrimziDocuments> ReadFilesAsync(
        string[] paths,
        string? @namespace,
        CancellationToken cancellationToken
    )
    {
        if (_allNamespaces.Value)
            throw new CommandException(
                "--all-namespaces cannot be used with --file, which converts all resources in the files"
            );
        var settings = new ReadSettings(@namespace, _helm.Read());
        return new StrimziFileReader(services, settings).ReadAsync(paths, cancellationToken);
    }

    private async Task<List<StrimziResource>> ReadClusterAsync(string? @namespace, CancellationToken cancellationToken)
    {
        if (_helm.Read().IsSet)
            throw new CommandException("the Helm options can be used only with --file");
        using var kubernetes = _kubernetes.Connect();
        var scope = _allNamespaces.Value ? null : @namespace ?? kubernetes.Namespace;
        var resources = await new StrimziServerReader(kubernetes.Api).ReadAsync(scope, cancellationToken);
        if (resources.Count > 0)
            return resources;
        throw new CommandException(
            scope is null
                ? "the Kubernetes cluster has no resources of Strimzi; select another cluster with --context"
                : $"the namespace {scope} has no resources of Strimzi; use --namespace or --all-namespaces"
        );
    }

    [GeneratedRegex(@"^([-a-z0-9]*[a-z0-9])?\z", RegexOptions.ExplicitCapture)]
    private static partial Regex ValidSuffix();
}
