namespace GitOpsKafka.Ui.Login;

/// <summary>The console rejects a valid ID token. The user sees the message, which quotes nothing from the token.</summary>
internal sealed class LoginException(string message) : Exception(message);
