using System.CommandLine;
using System.Text.RegularExpressions;
using GitOpsKafka.Clients.Git;
using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Core.Kinds.Sources.Rules;

namespace GitOpsKafka.Cli.Install.Commands;

/// <summary>The flags of <c>bootstrap</c> that describe the repository and its credentials.</summary>
internal sealed partial class SourceOptions(Command command, CliServices services)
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
    public SourceRequest Read(string installNamespace)
    {
        var url = _url.Value;
        // The message omits the URL, because it may contain a password.
        if (!IsUrlWithoutSecrets(url))
            throw new CommandException(
                "--repo must be a URL such as https://git.example.com/platform.git or "
                    + "git@git.example.com:team/platform.git; pass a password or token with --token-file"
            );

        var transport = GitUrl.Parse(url).Transport;
        if (transport != GitTransport.Https)
            RejectFlags("an https:// URL", _tokenFile, _username, _caFile);
        if (transport != GitTransport.Ssh)
            RejectFlags("an SSH URL", _sshKeyFile, _knownHostsFile);
        var credentials = transport switch
        {
            GitTransport.Https => ReadToken(),
            GitTransport.Ssh => ReadSshKey(),
            _ => [],
        };
        var ca = new Dictionary<string, byte[]>(StringComparer.Ordinal);
        if (_caFile.Value is { } caFile)
            ca[SourceRequest.CaKey] = InstallSecrets.ReadFile(_caFile.Name, services.FullPath(caFile));

        var key = new ObjectKey(ResourceKinds.Sources, installNamespace, _name.Value ?? DefaultName);
        return new SourceRequest(key, url, credentials, ca)
        {
            IsNamed = _name.Value is not null,
            Username = _username.Value,
            Branch = _branch.Value,
            Tag = _tag.Value,
            Semver = _semver.Value,
            Commit = _commit.Value,
            Path = _path.Value,
            DefaultNamespace = _defaultNamespace.Value,
        };
    }

    /// <summary>Returns whether the text is a clone URL that contains no password, token or query.</summary>
    public static bool IsUrlWithoutSecrets(string text) => UrlPattern().IsMatch(text) && !UrlUserName.IsToken(text);

    private static void RejectFlags(string requirement, params Option[] options)
    {
        if (Array.Find(options, option => option.IsSet) is { } given)
            throw new CommandException($"{given.Name} requires {requirement} in --repo");
    }

    private byte[]? ReadSecret(Option<string?> file, string variable)
    {
        if (file.Value is { } path)
            return InstallSecrets.ReadFile(file.Name, services.FullPath(path));
        var value = services.Environment(variable);
        return string.IsNullOrWhiteSpace(value) ? null : Encoding.UTF8.GetBytes(value);
    }

    private Dictionary<string, byte[]> ReadToken()
    {
        var entries = new Dictionary<string, byte[]>(StringComparer.Ordinal);
        if (ReadSecret(_tokenFile, TokenVariable) is { } token)
            entries[SourceRequest.TokenKey] = token;
        else if (_username.Value is not null)
            throw new CommandException($"--username requires a token; pass --token-file, or set {TokenVariable}");
        return entries;
    }

    private Dictionary<string, byte[]> ReadSshKey()
    {
        var key = ReadSecret(_sshKeyFile, SshKeyVariable);
        var knownHosts = ReadSecret(_knownHostsFile, KnownHostsVariable);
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
