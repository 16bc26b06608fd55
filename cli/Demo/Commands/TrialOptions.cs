using System.CommandLine;
using GitOpsKafka.Cli.Demo.Trial;

namespace GitOpsKafka.Cli.Demo.Commands;

/// <summary>The options of <c>demo</c> that select the user's repository. They match those of the reconciler.</summary>
internal sealed class TrialOptions(Command command, CliServices services)
{
    private static readonly Switch[] Flags =
    [
        SharedSwitches.Repository with
        {
            Help = "With --serve, simulate this Git repository or directory instead of the built-in manifests.",
            ValueName = "PATH|URL",
        },
        SharedSwitches.Branch,
        SharedSwitches.Tag,
        SharedSwitches.Semver,
        SharedSwitches.Commit,
        SharedSwitches.Path,
        SharedSwitches.Source,
        SharedSwitches.DefaultNamespace,
        SharedSwitches.TokenFile,
        SharedSwitches.CaFile,
        SharedSwitches.SshKeyFile,
        SharedSwitches.KnownHostsFile,
    ];

    private readonly Option<string?>[] _options = [.. Flags.Select(flag => command.AddText(flag))];
    private readonly HelmFlags _helm = new(command, "the repository root");

    /// <param name="isAllowed">Whether the other options select the served simulation.</param>
    /// <returns>Null if the user passed no repository.</returns>
    /// <exception cref="CommandException">An option is invalid.</exception>
    public TrialRepository? Read(bool isAllowed)
    {
        var helm = _helm.Read();
        List<(Switch Flag, string? Value)> values =
        [
            .. Flags.Zip(_options.Select(option => option.Value)),
            (SharedSwitches.HelmValuesFiles, helm.ValuesFiles),
            (SharedSwitches.HelmValues, helm.Values),
            (SharedSwitches.HelmReleaseName, helm.ReleaseName),
            (SharedSwitches.HelmNamespace, helm.Namespace),
        ];
        var configuration = new Dictionary<string, string?>(StringComparer.Ordinal);
        foreach (var (flag, value) in values)
        {
            if (value is null)
                continue;
            if (values[0].Value is null)
                throw new CommandException($"{flag.Name} requires --repository");
            var isLocalFile = flag.Name.EndsWith("-file", StringComparison.Ordinal);
            configuration[flag.Setting] = isLocalFile ? services.FullPath(value) : value;
        }

        if (configuration.Count == 0)
            return null;
        return isAllowed
            ? TrialRepository.Find(configuration, services.WorkingDirectory)
            : throw new CommandException("--repository requires --serve, and cannot be used with --cluster");
    }
}
