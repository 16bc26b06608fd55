namespace GitOpsKafka.Cli.Install;

/// <summary>
/// Keeps the CLI from changing an installation that another tool manages. The CLI does not know the configuration of
/// such an installation, so it would replace its repository and its event topic.
/// </summary>
internal static class Ownership
{
    /// <summary>Checks that no other tool and no other namespace has an installation.</summary>
    /// <exception cref="CommandException">There is such an installation.</exception>
    public static async Task RequireNoOtherInstallationAsync(
        LiveInstallation installation,
        CancellationToken cancellationToken
    )
    {
        foreach (var worker in await installation.ListWorkersAsync(null, cancellationToken))
        {
            RequireCli(worker, "upgrade", "apply your own manifests again to upgrade it, or uninstall it first");
            if (worker.Key.Namespace != installation.Namespace)
                throw new CommandException(
                    $"GitOpsKafka is already installed in the namespace {worker.Key.Namespace}; "
                        + $"pass --namespace {worker.Key.Namespace}, or uninstall it first"
                );
        }
    }

    /// <summary>Checks that the CLI installed a worker's StatefulSet.</summary>
    /// <param name="helmCommand">The Helm command that the user should run instead.</param>
    /// <param name="otherRemedy">The remedy if Helm did not install the worker either.</param>
    /// <exception cref="CommandException">Another tool installed the worker.</exception>
    public static void RequireCli(KubeObject worker, string helmCommand, string otherRemedy)
    {
        var installNamespace = worker.Key.Namespace;
        if (worker.Annotation("meta.helm.sh/release-name") is { } release)
            throw new CommandException(
                $"the Helm release {release} in the namespace {installNamespace} manages GitOpsKafka; "
                    + $"use 'helm {helmCommand}' instead"
            );
        if (!InstallLabels.IsManagedByCli(worker))
            throw new CommandException(
                $"GitOpsKafka in the namespace {installNamespace} was not installed by this CLI; {otherRemedy}"
            );
    }
}
