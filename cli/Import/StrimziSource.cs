using System.CommandLine;
using System.Text.RegularExpressions;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Cli.Desired;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Import;
using GitOpsKafka.Import.Strimzi;
using GitOpsKafka.Import.Strimzi.Input;

namespace GitOpsKafka.Cli.Import;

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
    private readonly KubernetesOptions _kubernetes = new(command);

    public string Name => "strimzi";

    public async Task<ImportResult> ReadAsync(
        ParseResult parsed,
        string? @namespace,
        CancellationToken cancellationToken
    )
    {
        var options = ReadOptions(parsed);
        if (parsed.GetValue(_files) is not { Length: > 0 } paths)
            return StrimziConverter.Convert(await ReadClusterAsync(parsed, @namespace, cancellationToken), options);

        var documents = await ReadFilesAsync(parsed, paths, @namespace, cancellationToken);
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

    private ConversionOptions ReadOptions(ParseResult parsed)
    {
        var isExternal = parsed.GetRequiredValue(_target) == ExternalTarget;
        foreach (var option in (Option[])[_nameSuffix, _pluginImage])
        {
            if (isExternal && parsed.GetResult(option) is { Implicit: false })
                throw new CommandException($"{option.Name} can be used only with --target new");
        }

        var suffix = parsed.GetRequiredValue(_nameSuffix);
        return ValidSuffix().IsMatch(suffix)
            ? new ConversionOptions(isExternal ? ConversionTarget.External : ConversionTarget.New, suffix)
            {
                PluginImage = parsed.GetValue(_pluginImage),
            }
            : throw new CommandException(
                $"--name-suffix {suffix}: must consist of lowercase letters, digits and '-', and must not end with '-'"
            );
    }

    private Task<StrimziDocuments> ReadFilesAsync(
        ParseResult parsed,
        string[] paths,
        string? @namespace,
        CancellationToken cancellationToken
    )
    {
        if (parsed.GetValue(_allNamespaces))
            throw new CommandException(
                "--all-namespaces cannot be used with --file, which converts all resources in the files"
            );
        var settings = new ReadSettings(@namespace, _helm.Read(parsed));
        return new StrimziFileReader(services, settings).ReadAsync(paths, cancellationToken);
    }

    private async Task<List<StrimziResource>> ReadClusterAsync(
        ParseResult parsed,
        string? @namespace,
        CancellationToken cancellationToken
    )
    {
        if (_helm.Read(parsed).IsSet)
            throw new CommandException("the Helm options can be used only with --file");
        using var kubernetes = _kubernetes.Connect(parsed, services);
        var scope = parsed.GetValue(_allNamespaces) ? null : @namespace ?? kubernetes.Namespace;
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
