using System.CommandLine;
using System.Text;
using System.Text.RegularExpressions;
using GitOpsKafka.Adapters.Git;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Install;
using GitOpsKafka.Platform.Kinds.Sources;
using GitOpsKafka.Platform.Kinds.Sources.Rules;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Cli.Install;

/// <summary>The flags of <c>bootstrap</c> that describe the repository and its credentials.</summary>
internal sealed partial class SourceOptions(Command command)
{
    private const string DefaultName = "platform";
    private const string TokenVariable = "GITOPSKAFKA_GIT_TOKEN";
    private const string SshKeyVariable = "GITOPSKAFKA_GIT_SSH_KEY";
    private const string KnownHostsVariable = "GITOPSKAFKA_GIT_KNOWN_HOSTS";

    private readonly Option<string> _url = command.Declare(
        new Option<string>("--repo", "--repository")
        {
            Description = "The HTTPS or SSH clone URL of the repository, without a password or token. Required.",
            HelpName = "URL",
            Required = true,
        }
    );
    private readonly Option<string?> _branch = command.AddText(SharedSwitches.Branch);
    private readonly Option<string?> _tag = command.AddText(SharedSwitches.Tag);
    private readonly Option<string?> _semver = command.AddText(SharedSwitches.Semver);
    private readonly Option<string?> _commit = command.AddText(SharedSwitches.Commit);
    private readonly Option<string?> _path = command.AddText(SharedSwitches.Path);
    private readonly Option<string?> _defaultNamespace = command.AddText(SharedSwitches.DefaultNamespace);
    private readonly Option<string?> _name = command.AddText(
        SharedSwitches.Source.WithNote(
            $"It is the name of the GitSource. Defaults to the name from an earlier run, or to {DefaultName}."
        )
    );
    private readonly Option<string?> _tokenFile = command.AddText(
        SharedSwitches.TokenFile.WithNote($"Defaults to the token in ${TokenVariable}.")
    );
    private readonly Option<string?> _username = command.AddText(
        "--username",
        "The user name for the token, if the Git server requires one.",
        "NAME"
    );
    private readonly Option<string?> _sshKeyFile = command.AddText(
        SharedSwitches.SshKeyFile.WithNote($"Defaults to the key in ${SshKeyVariable}.")
    );
    private readonly Option<string?> _knownHostsFile = command.AddText(
        SharedSwitches.KnownHostsFile.WithNote($"Defaults to the keys in ${KnownHostsVariable}.")
    );
    private readonly Option<string?> _caFile = command.AddText(SharedSwitches.CaFile);

    /// <summary>Reads the flags, and the files and environment variables that hold the credentials.</summary>
    /// <exception cref="CommandException">A flag or a file is invalid.</exception>
    public SourceRequest Read(ParseResult parsed, CliServices services, string installNamespace)
    {
        var url = parsed.GetRequiredValue(_url);
        // The message omits the URL, because it may contain a password.
        if (!IsUrlWithoutSecrets(url))
            throw new CommandException(
                "--repo must be a URL such as https://git.example.com/platform.git or "
                    + "git@git.example.com:team/platform.git; pass a password or token with --token-file"
            );

        var transport = GitUrl.Parse(url).Transport;
        if (transport != GitTransport.Https)
            RejectFlags(parsed, "an https:// URL", _tokenFile, _username, _caFile);
        if (transport != GitTransport.Ssh)
            RejectFlags(parsed, "an SSH URL", _sshKeyFile, _knownHostsFile);
        var credentials = transport switch
        {
            GitTransport.Https => ReadToken(parsed, services),
            GitTransport.Ssh => ReadSshKey(parsed, services),
            _ => [],
        };
        var ca = new Dictionary<string, byte[]>(StringComparer.Ordinal);
        if (parsed.GetValue(_caFile) is { } caFile)
            ca[SourceRequest.CaKey] = InstallSecrets.ReadFile(_caFile.Name, services.FullPath(caFile));

        var key = new ObjectKey(ResourceKinds.Sources, installNamespace, parsed.GetValue(_name) ?? DefaultName);
        return new SourceRequest(key, url, credentials, ca)
        {
            IsNamed = parsed.GetValue(_name) is not null,
            Username = parsed.GetValue(_username),
            Branch = parsed.GetValue(_branch),
            Tag = parsed.GetValue(_tag),
            Semver = parsed.GetValue(_semver),
            Commit = parsed.GetValue(_commit),
            Path = parsed.GetValue(_path),
            DefaultNamespace = parsed.GetValue(_defaultNamespace),
        };
    }

    /// <summary>Returns whether the text is a clone URL that contains no password, token or query.</summary>
    public static bool IsUrlWithoutSecrets(string text) => UrlPattern().IsMatch(text) && !UrlUserName.IsToken(text);

    private static void RejectFlags(ParseResult parsed, string requirement, params Option[] options)
    {
        if (Array.Find(options, option => parsed.GetResult(option) is not null) is { } given)
            throw new CommandException($"{given.Name} requires {requirement} in --repo");
    }

    private static byte[]? ReadSecret(ParseResult parsed, CliServices services, Option<string?> file, string variable)
    {
        if (parsed.GetValue(file) is { } path)
            return InstallSecrets.ReadFile(file.Name, services.FullPath(path));
        var value = services.Environment(variable);
        return string.IsNullOrWhiteSpace(value) ? null : Encoding.UTF8.GetBytes(value);
    }

    private Dictionary<string, byte[]> ReadToken(ParseResult parsed, CliServices services)
    {
        var entries = new Dictionary<string, byte[]>(StringComparer.Ordinal);
        if (ReadSecret(parsed, services, _tokenFile, TokenVariable) is { } token)
            entries[SourceRequest.TokenKey] = token;
        else if (parsed.GetValue(_username) is not null)
            throw new CommandException($"--username requires a token; pass --token-file, or set {TokenVariable}");
        return entries;
    }

    private Dictionary<string, byte[]> ReadSshKey(ParseResult parsed, CliServices services)
    {
        var key = ReadSecret(parsed, services, _sshKeyFile, SshKeyVariable);
        var knownHosts = ReadSecret(parsed, services, _knownHostsFile, KnownHostsVariable);
        if (key is null && knownHosts is null)
            return [];
        if (key is null)
            throw new CommandException($"the SSH private key is missing; pass --ssh-key-file, or set {SshKeyVariable}");
        if (knownHosts is null)
            throw new CommandException(
                $"the host keys of the Git server are missing; pass --known-hosts-file, or set {KnownHostsVariable}"
            );
        return new(StringComparer.Ordinal) { ["ssh-privatekey"] = key, ["known_hosts"] = knownHosts };
    }

    [GeneratedRegex(RepositoryUrls.Any, RegexOptions.ExplicitCapture)]
    private static partial Regex UrlPattern();
}
