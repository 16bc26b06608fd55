namespace GitOpsKafka.Cli;

/// <summary>Prompts the user before a command deletes something.</summary>
internal static class Confirmation
{
    /// <param name="action">What the command does, as a phrase that follows "To".</param>
    /// <returns>False unless the user types <c>yes</c>, which includes a closed standard input.</returns>
    public static async Task<bool> PromptAsync(CliServices services, string action, CancellationToken cancellationToken)
    {
        services.Console.Note("Type 'yes' to continue:");
        using var input = new StreamReader(services.OpenInput());
        // A read from the terminal ignores the token, and Ctrl+C must still end the command.
        var answer = await input.ReadLineAsync(cancellationToken).AsTask().WaitAsync(cancellationToken);
        if (string.Equals(answer?.Trim(), "yes", StringComparison.OrdinalIgnoreCase))
            return true;
        services.Console.Note($"Nothing was changed. To {action} without this question, pass --yes.");
        return false;
    }
}
