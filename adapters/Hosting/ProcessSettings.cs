using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Adapters.Hosting;

/// <summary>Adds the configuration sources that override <c>appsettings.json</c> and the environment.</summary>
public static class ProcessSettings
{
    /// <summary>
    /// The configuration key of a directory with one file per setting, such as a mounted Secret. This keeps secrets out
    /// of the environment, which child processes inherit and dumps include. Each file is named like the environment
    /// variable: <c>Bus__Kafka__sasl.password</c>.
    /// </summary>
    public const string DirectoryKey = "SettingsDirectory";

    /// <summary>
    /// Adds the command line and then, with higher precedence, the settings directory if one is configured.
    /// </summary>
    /// <exception cref="OptionsValidationException">The directory does not exist.</exception>
    public static void AddProcessSettings(this ConfigurationManager configuration, string[] args, SwitchTable switches)
    {
        configuration.AddCommandLine(args, switches.Mappings);
        if (configuration[DirectoryKey] is not { Length: > 0 } directory)
            return;
        if (!Directory.Exists(directory))
            throw new OptionsValidationException(
                DirectoryKey,
                typeof(string),
                [$"{DirectoryKey}: directory \"{directory}\" does not exist"]
            );
        configuration.AddKeyPerFile(Path.GetFullPath(directory), optional: false);
    }
}
