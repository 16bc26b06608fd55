using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Configuration.KeyPerFile;

namespace GitOpsKafka.Clients.Hosting;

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
    /// Adds the command line and then, with higher precedence, the settings directory if one is configured. Call it
    /// after you have added the other sources.
    /// </summary>
    /// <exception cref="OptionsValidationException">The directory does not exist.</exception>
    public static void AddProcessSettings(this ConfigurationManager configuration, string[] args, SwitchTable switches)
    {
        DurationConverter.Register();
        configuration.AddCommandLine(switches.WithBooleanValues(args), switches.Mappings);
        if (configuration[DirectoryKey] is { Length: > 0 } directory)
            AddDirectory(configuration, directory);
    }

    /// <summary>
    /// Returns a function that reads the keys of a section with the current files of the settings directory. The
    /// configuration itself keeps the values from the start of the process.
    /// </summary>
    /// <returns>
    /// Null if there is no settings directory. The function throws an <see cref="IOException"/> if a file disappears.
    /// </returns>
    internal static Func<IReadOnlyDictionary<string, string>>? CreateSectionReader(
        this IConfigurationRoot configuration,
        string section
    )
    {
        if (configuration[DirectoryKey] is not { Length: > 0 } directory)
            return null;
        var others = configuration
            .Providers.Where(provider => provider is not KeyPerFileConfigurationProvider)
            .ToList();
        return () =>
        {
            using var files = new ConfigurationManager();
            files.AddKeyPerFile(Path.GetFullPath(directory), optional: false);
            var values = new Dictionary<string, string>(StringComparer.Ordinal);
            foreach (var provider in others.Concat(((IConfigurationRoot)files).Providers))
            {
                foreach (var key in provider.GetChildKeys([], section))
                {
                    if (provider.TryGet($"{section}:{key}", out var value) && value is not null)
                        values[key] = value;
                }
            }

            return values;
        };
    }

    private static void AddDirectory(ConfigurationManager configuration, string directory)
    {
        if (!Directory.Exists(directory))
            throw new OptionsValidationException(
                DirectoryKey,
                typeof(string),
                [$"{DirectoryKey}: directory \"{directory}\" does not exist"]
            );
        configuration.AddKeyPerFile(Path.GetFullPath(directory), optional: false);
    }
}
