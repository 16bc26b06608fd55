using System.CommandLine;
using GitOpsKafka.Clients.Kafka.Connections;

namespace GitOpsKafka.Cli.Audit;

/// <summary>
/// Parses a file of librdkafka properties, with one <c>name=value</c> per line. A line that starts with <c>#</c> is a
/// comment. It also reads the address and the security properties from the file of a Java client.
/// </summary>
internal static class KafkaProperties
{
    /// <summary>The property that can replace <c>--bootstrap-servers</c>.</summary>
    public const string BootstrapServers = "bootstrap.servers";

    public static Option<string?> AddOption(Command command, params string[] aliases) =>
        command.AddText(
            "--kafka-config",
            "Path to the properties file of a librdkafka or Java client, with properties such as security.protocol and "
                + "sasl.*.",
            "FILE",
            aliases
        );

    /// <exception cref="CommandException">The file is missing or invalid.</exception>
    public static Dictionary<string, string> Read(string path, CliServices services)
    {
        var fullPath = services.FullPath(path);
        return File.Exists(fullPath)
            ? Parse(path, File.ReadAllText(fullPath))
            : throw new CommandException($"--kafka-config {path}: no such file");
    }

    /// <param name="file">
    /// The file name for error messages. They never include a value, because it may be a secret.
    /// </param>
    /// <exception cref="CommandException">A line is neither a property nor a comment.</exception>
    public static Dictionary<string, string> Parse(string file, string text)
    {
        var lines = text.Split(["\r\n", "\r", "\n"], StringSplitOptions.None);
        if (lines.Any(SecurityProperties.IsJava))
            return ParseJava(file, text);
        var properties = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var (index, line) in lines.Select(line => line.Trim()).Index())
        {
            if (line.Length == 0 || line[0] is '#' or '!')
                continue;
            var separator = line.IndexOf('=', StringComparison.Ordinal);
            if (separator <= 0)
                throw new CommandException($"{file}:{index + 1}: expected name=value");
            properties[line[..separator].TrimEnd()] = line[(separator + 1)..].TrimStart();
        }

        return properties;
    }

    /// <summary>Omits the other properties, such as serializers and cipher names, which librdkafka would reject.</summary>
    private static Dictionary<string, string> ParseJava(string file, string text)
    {
        try
        {
            return ClientPropertiesFile
                .Parse(text, file)
                .Where(property => property.Key == BootstrapServers || SecurityProperties.Contains(property.Key))
                .Where(property => property.Key != "ssl.cipher.suites")
                .ToDictionary(StringComparer.Ordinal);
        }
        catch (ConnectionException failure)
        {
            throw new CommandException(failure.Message, failure);
        }
    }
}
