namespace GitOpsKafka.Cli.Install;

/// <summary>Creates the Secrets that hold the credentials from the command line. They are never exported.</summary>
internal static class InstallSecrets
{
    /// <summary>The client properties of an external event topic. All pods mount this Secret.</summary>
    public const string EventTopic = "gitopskafka-bus";

    /// <summary>The prefix of the Secrets with the credentials and the CA certificates of a GitSource.</summary>
    public const string SourcePrefix = "gitopskafka-git-";

    /// <summary>Kubernetes limits a Secret to 1 MiB.</summary>
    private const int MaxFileBytes = 1 << 20;

    /// <summary>Returns whether the object holds credentials, which an upgrade keeps unless it replaces them.</summary>
    public static bool Contains(ObjectKey key) =>
        key.Type == ResourceType.Secrets
        && (key.Name == EventTopic || key.Name.StartsWith(SourcePrefix, StringComparison.Ordinal));

    public static KubeObject Create(string installNamespace, string name, IReadOnlyDictionary<string, byte[]> entries)
    {
        var data = new JsonObject();
        foreach (var (key, value) in entries)
            data[key] = Convert.ToBase64String(value);
        return InstallLabels.CreateObject(new ObjectKey(ResourceType.Secrets, installNamespace, name), "data", data);
    }

    /// <summary>
    /// Reads a file or a pipe. An error omits the path, because users pass the secret itself by mistake.
    /// </summary>
    /// <param name="origin">The flag or the property that names the file.</param>
    /// <exception cref="CommandException">The file is missing, empty or too large.</exception>
    public static byte[] ReadFile(string origin, string fullPath)
    {
        if (!File.Exists(fullPath))
            throw new CommandException($"{origin}: no such file; pass the path of a file instead of its contents");
        using var file = File.OpenRead(fullPath);
        var buffer = new byte[MaxFileBytes];
        var length = file.ReadAtLeast(buffer, buffer.Length, throwOnEndOfStream: false);
        if (length == MaxFileBytes)
            throw new CommandException($"{origin}: the file is too large; a Secret holds less than 1 MiB");
        if (buffer.AsSpan(0, length).Trim(" \t\r\n"u8).IsEmpty)
            throw new CommandException($"{origin}: the file is empty");
        return buffer[..length];
    }
}
