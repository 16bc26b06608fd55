using GitOpsKafka.Cli.Run.Commands;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Leases;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Cli.Audit;

/// <summary>
/// Passes the password of an embedded event topic from <c>run</c> or <c>demo</c> to the other commands of the same
/// user, so that it is never printed. Each process has the file <c>HOST/PID.json</c>, which only that user can read.
/// </summary>
internal sealed class LocalEventTopics(CliServices services)
{
    /// <summary>Stores the connection to the event topic of this process until the result is disposed.</summary>
    /// <returns>Null if it cannot be stored, as with a read-only home directory.</returns>
    public IDisposable? Register(BusOptions bus)
    {
        if (services.BrokerDirectory is not { } root)
            return null;
        var path = Path.Combine(root, $"{RunProcess.Current}.json");
        try
        {
            // A killed process leaves its file.
            foreach (var stale in ListFiles().Where(file => RunProcess.HasExited(ProcessOf(file))))
                File.Delete(stale);
            Write(path, new Connection(bus.BootstrapServers, bus.Topic, bus.Kafka));
            return new Registration(path);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            services.Console.Warn(
                $"cannot store the password of the event topic for audit and ui; make {root} writable: "
                    + failure.Message
            );
            return null;
        }
    }

    /// <summary>Returns the event topic at an address, or null if no running process of this user serves it.</summary>
    public EventTopicTarget? FindByAddress(string bootstrap) =>
        ReadAll().Values.FirstOrDefault(topic => topic.Bootstrap == bootstrap);

    /// <summary>Returns the event topic of the <c>run</c> process that reports in a namespace, or null.</summary>
    public async Task<EventTopicTarget?> FindRunAsync(
        IKubernetesApi api,
        string @namespace,
        CancellationToken cancellationToken
    )
    {
        var topics = ReadAll();
        if (topics.Count == 0)
            return null;
        var lease = await api.GetAsync(
            new ObjectKey(ResourceType.Leases, @namespace, Lease.RunName),
            cancellationToken
        );
        return lease is null ? null : topics.GetValueOrDefault(new Lease(lease).Holder);
    }

    private static string ProcessOf(string file) =>
        $"{Environment.MachineName}/{Path.GetFileNameWithoutExtension(file)}";

    private static void Write(string path, Connection connection)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        // On Windows, the file inherits the permissions of the user's profile.
        if (!OperatingSystem.IsWindows())
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        var temporary = $"{path}.tmp";
        File.Delete(temporary);
        using (var stream = new FileStream(temporary, options))
            JsonSerializer.Serialize(stream, connection);
        File.Move(temporary, path, overwrite: true);
    }

    private string[] ListFiles()
    {
        if (services.BrokerDirectory is not { } root)
            return [];
        var folder = Path.Combine(root, Environment.MachineName);
        return Directory.Exists(folder) ? Directory.GetFiles(folder, "*.json", new EnumerationOptions()) : [];
    }

    /// <summary>Returns the event topic of each running process. Another server may have an old port by now.</summary>
    private Dictionary<string, EventTopicTarget> ReadAll()
    {
        var topics = new Dictionary<string, EventTopicTarget>(StringComparer.Ordinal);
        foreach (var path in ListFiles().Where(file => !RunProcess.HasExited(ProcessOf(file))))
        {
            try
            {
                if (JsonSerializer.Deserialize<Connection>(File.ReadAllText(path)) is { } found)
                    topics[ProcessOf(path)] = new EventTopicTarget(found.Bootstrap, found.Topic, found.Properties);
            }
            catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or JsonException)
            {
                // The message of a parser can quote the password.
                services.Console.Warn($"{path} is unreadable and is ignored; delete it");
            }
        }

        return topics;
    }

    private sealed record Connection(string Bootstrap, string Topic, Dictionary<string, string> Properties);

    private sealed class Registration(string path) : IDisposable
    {
        public void Dispose()
        {
            if (File.Exists(path))
                File.Delete(path);
        }
    }
}
