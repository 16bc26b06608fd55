using System.CommandLine;
using GitOpsKafka.Cli.Demo.Remote;

namespace GitOpsKafka.Cli.Install.Commands;

/// <summary><c>gitopskafka bootstrap</c> installs GitOpsKafka and makes it track a repository.</summary>
internal sealed class BootstrapCommand(Command command, CliServices services) : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "bootstrap",
        "Install or upgrade GitOpsKafka, and wait until it has applied a repository. "
            + "Omitted flags keep their installed values.",
        """
        # Install GitOpsKafka, and apply the directory kafka of a private repository
        gitopskafka bootstrap --image registry.example.com/gitopskafka \
          --repo https://git.example.com/platform.git --path kafka --token-file token

        # Use SSH, and keep the event topic in an existing Kafka cluster
        gitopskafka bootstrap --image registry.example.com/gitopskafka \
          --repo git@git.example.com:team/platform.git --ssh-key-file id_ed25519 --known-hosts-file known_hosts \
          --bootstrap-servers kafka.example.com:9093 --kafka-config client.properties
        """,
        InstallCommand.ExitCodes
    );

    private readonly SourceOptions _source = new(command, services);
    private readonly InstallOptions _install = new(command, services);

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        var request = _install.Read();
        var sourceRequest = _source.Read(request.Namespace);
        var timeout = _install.Target.ReadTimeout();
        using var access = _install.Target.Connect();
        DemoClient.RequireRealCluster(
            access.Api,
            "tracks only the repository that you pass to 'gitopskafka demo --serve --repository'"
        );
        var installer = new Installer(access.Api, services.Console, services.Time, request, timeout);
        if (!await InstallCommand.CheckPrerequisitesAsync(services, access, installer.Installation, cancellationToken))
            return ExitCode.Findings;

        var source = await SourceInstaller.PrepareAsync(installer, sourceRequest, cancellationToken);
        var config = await installer.InstallAsync(cancellationToken);
        // A wrong URL or token is reported before the longer wait for the brokers.
        await source.ApplyAsync(cancellationToken);
        await installer.WaitForEventClusterAsync(config, cancellationToken);
        // With an external Kafka, the reconciler may be configured to ignore resources outside Git.
        if (!config.HasExternalKafka)
            await source.WaitForAdoptionAsync(cancellationToken);
        await source.WaitForFirstCommitAsync(cancellationToken);
        installer.PrintSummary();
        return ExitCode.Success;
    }
}
