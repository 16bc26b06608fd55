using k8s.Exceptions;
using k8s.KubeConfigModels;
using YamlDotNet.Core;
using YamlDotNet.Serialization;

namespace GitOpsKafka.Clients.Kubernetes.Access;

/// <summary>
/// Reads a kubeconfig file into the models of KubernetesClient, extended by the fields that they lack.
/// See https://kubernetes.io/docs/reference/config-api/kubeconfig.v1/.
/// </summary>
internal static class KubeconfigFile
{
    /// <summary>Reads a file, and resolves the relative paths in it against its directory.</summary>
    /// <exception cref="KubeConfigException">The file cannot be read or parsed.</exception>
    public static K8SConfiguration Read(string path)
    {
        var deserializer = new DeserializerBuilder()
            .WithTypeMapping<ClusterEndpoint, ClusterSection>()
            .WithTypeMapping<UserCredentials, UserSection>()
            .WithTypeMapping<ExternalExecution, ExecSection>()
            .WithAttributeOverride<UserCredentials>(user => user.ImpersonateUserExtra, new YamlIgnoreAttribute())
            .WithAttemptingUnquotedStringTypeDeserialization()
            .IgnoreUnmatchedProperties()
            .Build();
        try
        {
            var parser = new MergingParser(new Parser(new StringReader(File.ReadAllText(path))));
            var file = deserializer.Deserialize<K8SConfiguration?>(parser) ?? new K8SConfiguration();
            ResolvePaths(file, Path.GetDirectoryName(Path.GetFullPath(path))!);
            return file;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new KubeConfigException($"{path} cannot be read: {failure.Message}", failure);
        }
#pragma warning disable MA0054 // The parser's exceptions are dropped, because their messages can quote a token.
        catch (YamlException failure)
        {
            throw new KubeConfigException(
                $"{path}:{failure.Start.Line}:{failure.Start.Column}: invalid YAML or field type"
            );
        }
        catch (InvalidOperationException)
        {
            // YamlDotNet throws this exception for some unclosed brackets, without a position.
            throw new KubeConfigException($"{path}: invalid YAML");
        }
#pragma warning restore MA0054
    }

    /// <summary>KubernetesClient would resolve the paths of all merged files against the first one.</summary>
    private static void ResolvePaths(K8SConfiguration file, string directory)
    {
        string? Resolve(string? path) => string.IsNullOrEmpty(path) ? null : Path.GetFullPath(path, directory);

        foreach (var cluster in (file.Clusters ?? []).Select(entry => entry?.ClusterEndpoint).OfType<ClusterSection>())
            cluster.CertificateAuthority = Resolve(cluster.CertificateAuthority);
        foreach (var user in (file.Users ?? []).Select(entry => entry?.UserCredentials).OfType<UserSection>())
        {
            user.ClientCertificate = Resolve(user.ClientCertificate);
            user.ClientKey = Resolve(user.ClientKey);
            user.TokenFile = Resolve(user.TokenFile);
            // A command without a directory is searched in PATH.
            if (user.ExternalExecution is { Command: { } command } exec && Path.GetFileName(command) != command)
                exec.Command = Resolve(command);
        }
    }

    public sealed class ClusterSection : ClusterEndpoint
    {
        [YamlMember(Alias = "proxy-url")]
        public string? ProxyUrl { get; set; }

        [YamlMember(Alias = "disable-compression")]
        public bool DisableCompression { get; set; }
    }

    public sealed class UserSection : UserCredentials
    {
        [YamlMember(Alias = "tokenFile")]
        public string? TokenFile { get; set; }

        [YamlMember(Alias = "as-uid")]
        public string? ImpersonateUid { get; set; }

        /// <summary>The base class expects one value for each key, but kubectl writes a list.</summary>
        [YamlMember(Alias = "as-user-extra")]
        public Dictionary<string, List<string>?>? ImpersonateExtras { get; set; }
    }

    public sealed class ExecSection : ExternalExecution
    {
        [YamlMember(Alias = "interactiveMode")]
        public string? InteractiveMode { get; set; }
    }
}
