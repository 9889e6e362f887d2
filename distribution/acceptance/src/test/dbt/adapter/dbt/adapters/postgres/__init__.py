from .adapter import Plugin

__all__ = ["Plugin"]
