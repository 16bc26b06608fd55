using System.Net;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Worker;
using Microsoft.Extensions.Configuration;

namespace GitOpsKafka.Cli.Audit;

/// <summary>
/// Reads the configuration and the mounted files of an installed worker through the Kubernetes API. It follows the pod
/// template, so it works for every way of installing and for renamed ConfigMaps and Secrets. Not thread-safe.
/// </summary>
/// <param name="worker">The StatefulSet of the workers.</param>
/// <param name="warn">Reports a Secret that the user may not read, and that is treated as empty.</param>
internal sealed class WorkerConfiguration(IKubernetesApi kubernetes, KubeObject worker, Action<string> warn)
{
    private readonly Dictionary<ObjectKey, Dictionary<string, string>> _data = [];

    private JsonElement Container
    {
        get
        {
            var containers = worker.At("spec", "template", "spec", "containers").Items().ToList();
            return containers.FirstOrDefault(container => container.Text("name") == "worker", containers[0]);
        }
    }

    /// <summary>Reads the environment, the arguments and the settings directory, in the worker's order.</summary>
    /// <exception cref="KubernetesApiException">A ConfigMap or Secret cannot be read.</exception>
    public async Task<IConfiguration> ReadAsync(CancellationToken cancellationToken)
    {
        var environment = await ReadEnvironmentAsync(cancellationToken);
        string[] arguments = [.. Container.At("args").Items().Select(argument => argument.GetString() ?? "")];
        var switches = WorkerSwitches.Table;
        var builder = new ConfigurationBuilder()
            .AddInMemoryCollection(ToKeys(environment))
            .AddCommandLine(switches.WithBooleanValues([.. arguments.SkipWhile(IsProgram)]), switches.Mappings);
        if (builder.Build()[ProcessSettings.DirectoryKey] is { Length: > 0 } directory)
        {
            var files = await ReadDirectoryAsync(directory.TrimEnd('/'), cancellationToken);
            var settings = files.ToDictionary(
                file => file.Key,
                file => TrimLineEnd(file.Value),
                StringComparer.Ordinal
            );
            builder.AddInMemoryCollection(ToKeys(settings));
        }

        return builder.Build();
    }

    /// <summary>Reads a file that the worker mounts from a Secret or ConfigMap.</summary>
    /// <returns>Null if there is no such file.</returns>
    /// <exception cref="KubernetesApiException">A ConfigMap or Secret cannot be read.</exception>
    public async Task<string?> ReadFileAsync(string path, CancellationToken cancellationToken)
    {
        var files = await ReadMountsAsync(path, cancellationToken);
        return files.GetValueOrDefault(path);
    }

    /// <summary>The first argument is the path of the assembly, which the parser would take for a switch.</summary>
    private static bool IsProgram(string argument) => !argument.StartsWith('-');

    /// <summary>The worker also removes one line end from each file.</summary>
    private static string TrimLineEnd(string text) => text.EndsWith('\n') ? text[..^1] : text;

    private static Dictionary<string, string?> ToKeys(Dictionary<string, string> variables)
    {
        var keys = new Dictionary<string, string?>(StringComparer.OrdinalIgnoreCase);
        foreach (var (name, value) in variables)
            keys[name.Replace("__", ":", StringComparison.Ordinal)] = value;
        return keys;
    }

    private async Task<Dictionary<string, string>> ReadEnvironmentAsync(CancellationToken cancellationToken)
    {
        var variables = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var source in Container.At("envFrom").Items())
        {
            var data = await ReadReferenceAsync(source.At("configMapRef"), source.At("secretRef"), cancellationToken);
            foreach (var (name, value) in data)
                variables[source.Text("prefix") + name] = value;
        }

        foreach (var variable in Container.At("env").Items())
        {
            if (variable.Text("name") is { } name && await ReadValueAsync(variable, cancellationToken) is { } value)
                variables[name] = value;
        }

        return variables;
    }

    private async Task<string?> ReadValueAsync(JsonElement variable, CancellationToken cancellationToken)
    {
        if (variable.At("valueFrom") is not { } source)
            return variable.Text("value") ?? "";
        if (source.At("fieldRef")?.Text("fieldPath") == "metadata.namespace")
            return worker.Key.Namespace;
        var configMap = source.At("configMapKeyRef");
        var secret = source.At("secretKeyRef");
        var data = await ReadReferenceAsync(configMap, secret, cancellationToken);
        return data.GetValueOrDefault((configMap ?? secret)?.Text("key") ?? "");
    }

    /// <summary>Returns the files directly in a directory, by name.</summary>
    private async Task<Dictionary<string, string>> ReadDirectoryAsync(
        string directory,
        CancellationToken cancellationToken
    )
    {
        var prefix = directory + "/";
        return (await ReadMountsAsync(directory, cancellationToken))
            .Where(file => file.Key.StartsWith(prefix, StringComparison.Ordinal))
            .Where(file => file.Key.IndexOf('/', prefix.Length) < 0)
            .ToDictionary(file => file.Key[prefix.Length..], file => file.Value, StringComparer.Ordinal);
    }

    /// <summary>Returns the files, by absolute path, of the volumes mounted at, above or below a path.</summary>
    private async Task<Dictionary<string, string>> ReadMountsAsync(string path, CancellationToken cancellationToken)
    {
        var files = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var mount in Container.At("volumeMounts").Items())
        {
            var root = (mount.Text("mountPath") ?? "").TrimEnd('/');
            if (!IsWithin(path, root) && !IsWithin(root, path))
                continue;
            var subPath = mount.Text("subPath");
            foreach (var (name, content) in await ReadVolumeAsync(mount.Text("name"), cancellationToken))
            {
                if (string.IsNullOrEmpty(subPath))
                    files[$"{root}/{name}"] = content;
                else if (IsWithin(name, subPath))
                    files[root + name[subPath.Length..]] = content;
            }
        }

        return files;
    }

    private static bool IsWithin(string path, string directory) =>
        path == directory || path.StartsWith(directory + "/", StringComparison.Ordinal);

    /// <summary>Returns the files of a Secret, ConfigMap or projected volume by relative path.</summary>
    private async Task<Dictionary<string, string>> ReadVolumeAsync(string? name, CancellationToken cancellationToken)
    {
        var volume = worker
            .At("spec", "template", "spec", "volumes")
            .Items()
            .FirstOrDefault(v => v.Text("name") == name);
        var files = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var source in volume.At("projected", "sources").Items().Prepend(volume))
        {
            var configMap = source.At("configMap");
            var secret = source.At("secret");
            var items = ((configMap ?? secret)?.At("items")).Items().ToList();
            foreach (var (key, content) in await ReadReferenceAsync(configMap, secret, cancellationToken))
            {
                if (items.Count == 0)
                    files[key] = content;
                foreach (var item in items.Where(item => item.Text("key") == key))
                    files[item.Text("path") ?? key] = content;
            }
        }

        return files;
    }

    /// <summary>Returns the data of the ConfigMap or Secret that is referenced; empty if it does not exist.</summary>
    private async Task<Dictionary<string, string>> ReadReferenceAsync(
        JsonElement? configMap,
        JsonElement? secret,
        CancellationToken cancellationToken
    )
    {
        if ((configMap?.Text("name") ?? secret?.Text("name") ?? secret?.Text("secretName")) is not { } name)
            return [];
        var type = configMap is null ? ResourceType.Secrets : ResourceType.ConfigMaps;
        var key = new ObjectKey(type, worker.Key.Namespace, name);
        if (!_data.TryGetValue(key, out var data))
            _data[key] = data = await ReadDataAsync(key, cancellationToken);
        return data;
    }

    private async Task<Dictionary<string, string>> ReadDataAsync(ObjectKey key, CancellationToken cancellationToken)
    {
        var isSecret = key.Type == ResourceType.Secrets;
        var data = new Dictionary<string, string>(StringComparer.Ordinal);
        try
        {
            var live = await kubernetes.GetAsync(key, cancellationToken);
            if (live?.At("data") is not { ValueKind: JsonValueKind.Object } entries)
                return data;
            foreach (var entry in entries.EnumerateObject())
                data[entry.Name] = (isSecret ? SecretText.Read(live, entry.Name) : entry.Value.GetString()) ?? "";
        }
        catch (KubernetesApiException failure) when (isSecret && failure.Status == HttpStatusCode.Forbidden)
        {
            // The Secret may not exist, and an auditor may have credentials of their own.
            warn(
                $"you may not get the Secret {key.Namespace}/{key.Name}; if the event topic needs credentials from it, "
                    + "pass your own with --kafka-config"
            );
        }

        return data;
    }
}
