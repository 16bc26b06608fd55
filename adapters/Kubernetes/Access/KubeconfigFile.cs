using k8s.Exceptions;
using YamlDotNet.Core;
using YamlDotNet.Serialization;
using YamlDotNet.Serialization.NamingConventions;

namespace GitOpsKafka.Adapters.Kubernetes.Access;

/// <summary>
/// The fields of one kubeconfig file. The model of the KubernetesClient package is not used, because it lacks
/// proxy-url and tokenFile. See https://kubernetes.io/docs/reference/config-api/kubeconfig.v1/.
/// </summary>
internal sealed class KubeconfigFile
{
    public string? CurrentContext { get; set; }

    public List<Entry?>? Contexts { get; set; }

    public List<Entry?>? Clusters { get; set; }

    public List<Entry?>? Users { get; set; }

    /// <summary>Reads a file, and resolves the relative paths in it against its directory.</summary>
    /// <exception cref="KubeConfigException">The file cannot be read or parsed.</exception>
    public static KubeconfigFile Read(string path)
    {
        var deserializer = new DeserializerBuilder()
            .WithNamingConvention(HyphenatedNamingConvention.Instance)
            .WithAttemptingUnquotedStringTypeDeserialization()
            .IgnoreUnmatchedProperties()
            .Build();
        try
        {
            var parser = new MergingParser(new Parser(new StringReader(File.ReadAllText(path))));
            var file = deserializer.Deserialize<KubeconfigFile?>(parser) ?? new KubeconfigFile();
            file.ResolvePaths(Path.GetDirectoryName(Path.GetFullPath(path))!);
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

    private void ResolvePaths(string directory)
    {
        string? Resolve(string? path) => string.IsNullOrEmpty(path) ? null : Path.GetFullPath(path, directory);

        foreach (var cluster in (Clusters ?? []).Select(entry => entry?.Cluster).OfType<ClusterSection>())
            cluster.CertificateAuthority = Resolve(cluster.CertificateAuthority);
        foreach (var user in (Users ?? []).Select(entry => entry?.User).OfType<UserSection>())
        {
            user.ClientCertificate = Resolve(user.ClientCertificate);
            user.ClientKey = Resolve(user.ClientKey);
            user.TokenFile = Resolve(user.TokenFile);
            // A command without a directory is searched in PATH.
            if (user.Exec is { Command: { } command } exec && Path.GetFileName(command) != command)
                exec.Command = Resolve(command);
        }
    }

    /// <summary>An item of any named list in the file. The list determines which property is set.</summary>
    public sealed class Entry
    {
        public string? Name { get; set; }

        public ContextSection? Context { get; set; }

        public ClusterSection? Cluster { get; set; }

        public UserSection? User { get; set; }

        public object? Extension { get; set; }

        public string? Value { get; set; }
    }

    public sealed class ContextSection
    {
        public string? Cluster { get; set; }

        public string? User { get; set; }

        public string? Namespace { get; set; }
    }

    public sealed class ClusterSection
    {
        public string? Server { get; set; }

        public string? TlsServerName { get; set; }

        public bool? InsecureSkipTlsVerify { get; set; }

        public string? CertificateAuthority { get; set; }

        public string? CertificateAuthorityData { get; set; }

        public string? ProxyUrl { get; set; }

        public bool? DisableCompression { get; set; }

        public List<Entry?>? Extensions { get; set; }
    }

    public sealed class UserSection
    {
        public string? ClientCertificate { get; set; }

        public string? ClientCertificateData { get; set; }

        public string? ClientKey { get; set; }

        public string? ClientKeyData { get; set; }

        public string? Token { get; set; }

        [YamlMember(Alias = "tokenFile", ApplyNamingConventions = false)]
        public string? TokenFile { get; set; }

        public string? Username { get; set; }

        public string? Password { get; set; }

        public string? As { get; set; }

        public string? AsUid { get; set; }

        public List<string>? AsGroups { get; set; }

        public Dictionary<string, List<string>?>? AsUserExtra { get; set; }

        public AuthProviderSection? AuthProvider { get; set; }

        public ExecSection? Exec { get; set; }
    }

    public sealed class AuthProviderSection
    {
        public string? Name { get; set; }

        public Dictionary<string, string?>? Config { get; set; }
    }

    public sealed class ExecSection
    {
        public string? Command { get; set; }

        public List<string?>? Args { get; set; }

        public List<Entry?>? Env { get; set; }

        [YamlMember(Alias = "apiVersion", ApplyNamingConventions = false)]
        public string? ApiVersion { get; set; }

        [YamlMember(Alias = "installHint", ApplyNamingConventions = false)]
        public string? InstallHint { get; set; }

        [YamlMember(Alias = "provideClusterInfo", ApplyNamingConventions = false)]
        public bool? ProvideClusterInfo { get; set; }

        [YamlMember(Alias = "interactiveMode", ApplyNamingConventions = false)]
        public string? InteractiveMode { get; set; }
    }
}
