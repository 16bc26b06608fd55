using System.CommandLine;
using GitOpsKafka.Cli.Check;
using GitOpsKafka.Cli.Demo.Remote;
using GitOpsKafka.Cli.Observed;

namespace GitOpsKafka.Cli.Install.Commands;

/// <summary><c>gitopskafka install</c> installs or upgrades GitOpsKafka without a repository.</summary>
internal sealed class InstallCommand(Command command, CliServices services) : ICommandAction
{
    public const string ExitCodes = """
        0  Success
        1  A prerequisite is not met, and nothing was changed
        2  Invalid usage, a failed request to the cluster, or a timeout
        """;

    public static readonly CommandHelp Help = new(
        "install",
        "Install or upgrade GitOpsKafka without adding a repository. Omitted flags keep their installed values.",
        """
        # Install GitOpsKafka with its own Kafka cluster for the event topic
        gitopskafka install --image registry.example.com/gitopskafka

        # Upgrade to the version of this CLI, and keep all other values
        gitopskafka install

        # Write the manifests to a file instead of applying them
        gitopskafka install --image registry.example.com/gitopskafka --export > gitopskafka.yaml
        """,
        ExitCodes
    );

    private readonly Option<bool> _export = command.AddFlag(
        "--export",
        "Print the manifests without connecting to a cluster."
    );
    private readonly InstallOptions _options = new(command, services);

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        var request = _options.Read();
        var timeout = _options.Target.ReadTimeout();
        if (_export.Value)
            return Export(request);

        using var access = _options.Target.Connect();
        if (DemoClient.Find(access.Api) is not null)
            return await new DemoInstallation(access, services.Console).InstallAsync(cancellationToken);
        var installer = new Installer(access.Api, services.Console, services.Time, request, timeout);
        if (!await CheckPrerequisitesAsync(services, access, installer.Installation, cancellationToken))
            return ExitCode.Findings;
        var config = await installer.InstallAsync(cancellationToken);
        await installer.WaitForEventClusterAsync(config, cancellationToken);
        installer.PrintSummary();
        return ExitCode.Success;
    }

    private int Export(InstallRequest request)
    {
        if (request.EventTopicSecret is not null)
            throw new CommandException(
                "--export never prints secrets, so it cannot be used with --kafka-config; "
                    + $"create the Secret {InstallSecrets.EventTopic} yourself"
            );
        var objects = InstallManifests.Render(request.ApplyTo(null, ProductVersion.Number));
        services.Console.WriteData(YamlText.WriteAll(objects.Select(item => WithPruneProtection(item).Json)));
        return ExitCode.Success;
    }

    /// <summary>
    /// Keeps Flux and Argo CD from deleting the CRDs, which would delete every Kafka cluster, and the namespace, which
    /// contains the audit log.
    /// </summary>
    private static KubeObject WithPruneProtection(KubeObject item)
    {
        if (item.Key.Type != InstallTypes.Crds && item.Key.Type != ResourceType.Namespaces)
            return item;
        var json = item.ToNode();
        var annotations = json["metadata"]!["annotations"] ??= new JsonObject();
        annotations["kustomize.toolkit.fluxcd.io/prune"] = "disabled";
        annotations["argocd.argoproj.io/sync-options"] = "Prune=false,Delete=false";
        return KubeObject.Of(item.Key.Type, json);
    }

    /// <summary>Prints the prerequisites, and returns whether all of them are met. It writes nothing.</summary>
    public static async Task<bool> CheckPrerequisitesAsync(
        CliServices services,
        KubernetesAccess access,
        LiveInstallation installation,
        CancellationToken cancellationToken
    )
    {
        var results = await new PrerequisiteChecks(installation, access.Diagnostics).RunAsync(cancellationToken);
        services.Console.Write(results.SelectMany(CheckLines.Of));
        if (!results.Exists(result => result.Status == CheckStatus.Failed))
            return await CheckUpgradeCommand.PassesAsync(
                access.Api,
                namespaces: null,
                services.Console,
                cancellationToken
            );
        services.Console.Note("Nothing was changed, because a prerequisite is not met.");
        return false;
    }
}
